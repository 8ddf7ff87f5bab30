<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="kafka" tests="8" failures="0" errors="0" skipped="0" time="22.070">
  <testsuite name="kafka" tests="8" failures="0" errors="0" skipped="0" time="22.070">
    <properties>
      <property name="seed" value="1"/>
      <property name="environment" value="containers"/>
      <property name="run" value="kafka-acks-1-control-1"/>
      <property name="again" value="./faultline run docs/examples/kafka-acks-1-control"/>
    </properties>
    <testcase classname="kafka.append-log" name="experiment (seed 1, kafka-acks-1-control-1)" time="22.070">
    </testcase>
    <testcase classname="kafka.append-log" name="log.no-lost-append (seed 1, kafka-acks-1-control-1)" time="0.000">
    </testcase>
    <testcase classname="kafka.append-log" name="log.agreement (seed 1, kafka-acks-1-control-1)" time="0.000">
    </testcase>
    <testcase classname="kafka.append-log" name="log.order (seed 1, kafka-acks-1-control-1)" time="0.000">
    </testcase>
    <testcase classname="kafka.append-log" name="log.no-phantom (seed 1, kafka-acks-1-control-1)" time="0.000">
    </testcase>
    <testcase classname="kafka.append-log" name="log.no-hole (seed 1, kafka-acks-1-control-1)" time="0.000">
    </testcase>
    <testcase classname="kafka.append-log" name="log.no-duplicate (seed 1, kafka-acks-1-control-1)" time="0.000">
    </testcase>
    <testcase classname="kafka.append-log" name="node.no-crash (seed 1, kafka-acks-1-control-1)" time="0.000">
    </testcase>
  </testsuite>
</testsuites>
