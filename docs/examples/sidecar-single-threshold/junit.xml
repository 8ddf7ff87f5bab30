<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="sidecar:single-threshold" tests="4" failures="1" errors="0" skipped="1" time="0.500">
  <testsuite name="sidecar:single-threshold" tests="4" failures="1" errors="0" skipped="1" time="0.500">
    <properties>
      <property name="seed" value="1676450419024378196"/>
      <property name="environment" value="sim"/>
      <property name="run" value="20261225-191324-sidecar-single-threshold-2-replay-sim"/>
      <property name="again" value="./faultline run docs/examples/sidecar-single-threshold"/>
    </properties>
    <testcase classname="sidecar:single-threshold.flow-control" name="experiment (seed 1676450419024378196, 20261225-191324-sidecar-single-threshold-2-replay-sim)" time="0.500">
    </testcase>
    <testcase classname="sidecar:single-threshold.flow-control" name="linearizable (seed 1676450419024378196, 20261225-191324-sidecar-single-threshold-2-replay-sim)" time="0.000">
      <failure type="no-order" message="On q2, c2&#39;s enqueue 2001 → true fits in no order of these 6 operations on a queue of at most 4.">On q2, c2&#39;s enqueue 2001 → true fits in no order of these 6 operations on a queue of at most 4.
   0.020  c1  enqueue q2 7 → true, at buffer
   0.020  c2  enqueue q2 8 → true, at buffer
   0.021  c1  enqueue q2 1001 → true, at buffer
   0.090  c1  enqueue q2 1002 → true, at buffer
   0.300  c2  enqueue q2 2001 → true, at buffer  ◄ fits no order
   0.300  c1  dequeue q2 → 8, at buffer
report: docs/examples/sidecar-single-threshold/report.html
again:
./faultline run docs/examples/sidecar-single-threshold</failure>
    </testcase>
    <testcase classname="sidecar:single-threshold.flow-control" name="flow.resumes (seed 1676450419024378196, 20261225-191324-sidecar-single-threshold-2-replay-sim)" time="0.000">
      <skipped message="nothing to examine"/>
    </testcase>
    <testcase classname="sidecar:single-threshold.flow-control" name="node.no-crash (seed 1676450419024378196, 20261225-191324-sidecar-single-threshold-2-replay-sim)" time="0.000">
    </testcase>
  </testsuite>
</testsuites>
