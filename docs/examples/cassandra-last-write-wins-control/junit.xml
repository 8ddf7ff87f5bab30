<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="cassandra" tests="3" failures="0" errors="0" skipped="0" time="13.563">
  <testsuite name="cassandra" tests="3" failures="0" errors="0" skipped="0" time="13.563">
    <properties>
      <property name="seed" value="1"/>
      <property name="environment" value="containers"/>
      <property name="run" value="cassandra-last-write-wins-control-1"/>
      <property name="again" value="./faultline run docs/examples/cassandra-last-write-wins-control"/>
    </properties>
    <testcase classname="cassandra.register" name="experiment (seed 1, cassandra-last-write-wins-control-1)" time="13.563">
    </testcase>
    <testcase classname="cassandra.register" name="linearizable (seed 1, cassandra-last-write-wins-control-1)" time="0.000">
    </testcase>
    <testcase classname="cassandra.register" name="node.no-crash (seed 1, cassandra-last-write-wins-control-1)" time="0.000">
    </testcase>
  </testsuite>
</testsuites>
