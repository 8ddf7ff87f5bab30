<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="postgres" tests="5" failures="0" errors="0" skipped="0" time="22.727">
  <testsuite name="postgres" tests="5" failures="0" errors="0" skipped="0" time="22.727">
    <properties>
      <property name="seed" value="1"/>
      <property name="environment" value="containers"/>
      <property name="run" value="postgres-failover-control-1"/>
      <property name="again" value="./faultline run docs/examples/postgres-failover-control"/>
    </properties>
    <testcase classname="postgres.set" name="experiment (seed 1, postgres-failover-control-1)" time="22.727">
    </testcase>
    <testcase classname="postgres.set" name="set.no-lost-add (seed 1, postgres-failover-control-1)" time="0.000">
    </testcase>
    <testcase classname="postgres.set" name="set.no-phantom (seed 1, postgres-failover-control-1)" time="0.000">
    </testcase>
    <testcase classname="postgres.set" name="set.linearizable (seed 1, postgres-failover-control-1)" time="0.000">
    </testcase>
    <testcase classname="postgres.set" name="node.no-crash (seed 1, postgres-failover-control-1)" time="0.000">
    </testcase>
  </testsuite>
</testsuites>
