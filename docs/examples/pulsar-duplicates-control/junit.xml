<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="pulsar" tests="8" failures="0" errors="0" skipped="0" time="19.812">
  <testsuite name="pulsar" tests="8" failures="0" errors="0" skipped="0" time="19.812">
    <properties>
      <property name="seed" value="1"/>
      <property name="environment" value="containers"/>
      <property name="run" value="pulsar-duplicates-control-1"/>
      <property name="again" value="./faultline run docs/examples/pulsar-duplicates-control"/>
    </properties>
    <testcase classname="pulsar.append-log" name="experiment (seed 1, pulsar-duplicates-control-1)" time="19.812">
    </testcase>
    <testcase classname="pulsar.append-log" name="log.no-lost-append (seed 1, pulsar-duplicates-control-1)" time="0.000">
    </testcase>
    <testcase classname="pulsar.append-log" name="log.agreement (seed 1, pulsar-duplicates-control-1)" time="0.000">
    </testcase>
    <testcase classname="pulsar.append-log" name="log.order (seed 1, pulsar-duplicates-control-1)" time="0.000">
    </testcase>
    <testcase classname="pulsar.append-log" name="log.no-phantom (seed 1, pulsar-duplicates-control-1)" time="0.000">
    </testcase>
    <testcase classname="pulsar.append-log" name="log.no-hole (seed 1, pulsar-duplicates-control-1)" time="0.000">
    </testcase>
    <testcase classname="pulsar.append-log" name="log.no-duplicate (seed 1, pulsar-duplicates-control-1)" time="0.000">
    </testcase>
    <testcase classname="pulsar.append-log" name="node.no-crash (seed 1, pulsar-duplicates-control-1)" time="0.000">
    </testcase>
  </testsuite>
</testsuites>
