<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="cassandra" tests="3" failures="1" errors="0" skipped="0" time="12.713">
  <testsuite name="cassandra" tests="3" failures="1" errors="0" skipped="0" time="12.713">
    <properties>
      <property name="seed" value="1"/>
      <property name="environment" value="containers"/>
      <property name="run" value="cassandra-last-write-wins-1"/>
      <property name="again" value="./faultline run docs/examples/cassandra-last-write-wins"/>
    </properties>
    <testcase classname="cassandra.register" name="experiment (seed 1, cassandra-last-write-wins-1)" time="12.713">
    </testcase>
    <testcase classname="cassandra.register" name="linearizable (seed 1, cassandra-last-write-wins-1)" time="0.000">
      <failure type="no-order" message="On x6, c2 read 12 at n2, 151 ms after 14 had been written at n1; 12 had been there only before.">On x6, c2 read 12 at n2, 151 ms after 14 had been written at n1; 12 had been there only before.
   2.008  f1  clock.step n3 (server)  ▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒
   2.237  c3  write x6 12, ok, at n3
   2.540  c4  write x6 14, ok, at n1
   2.740  c2  read x6 → 12, at n2  ◄ fits no order
report: docs/examples/cassandra-last-write-wins/report.html
again:
./faultline run docs/examples/cassandra-last-write-wins</failure>
    </testcase>
    <testcase classname="cassandra.register" name="node.no-crash (seed 1, cassandra-last-write-wins-1)" time="0.000">
    </testcase>
  </testsuite>
</testsuites>
