<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="cutover:switch-no-drain" tests="9" failures="1" errors="0" skipped="4" time="0.500">
  <testsuite name="cutover:switch-no-drain" tests="9" failures="1" errors="0" skipped="4" time="0.500">
    <properties>
      <property name="seed" value="-2181245163754200024"/>
      <property name="environment" value="sim"/>
      <property name="run" value="20261225-191638-cutover-switch-no-drain-2-replay-sim"/>
      <property name="again" value="./faultline run docs/examples/cutover-switch-no-drain"/>
    </properties>
    <testcase classname="cutover:switch-no-drain.cutover" name="experiment (seed -2181245163754200024, 20261225-191638-cutover-switch-no-drain-2-replay-sim)" time="0.500">
    </testcase>
    <testcase classname="cutover:switch-no-drain.cutover" name="own.epoch-order (seed -2181245163754200024, 20261225-191638-cutover-switch-no-drain-2-replay-sim)" time="0.000">
      <skipped message="nothing to examine"/>
    </testcase>
    <testcase classname="cutover:switch-no-drain.cutover" name="own.one-per-epoch (seed -2181245163754200024, 20261225-191638-cutover-switch-no-drain-2-replay-sim)" time="0.000">
      <skipped message="nothing to examine"/>
    </testcase>
    <testcase classname="cutover:switch-no-drain.cutover" name="own.one-shard (seed -2181245163754200024, 20261225-191638-cutover-switch-no-drain-2-replay-sim)" time="0.000">
    </testcase>
    <testcase classname="cutover:switch-no-drain.cutover" name="linearizable (seed -2181245163754200024, 20261225-191638-cutover-switch-no-drain-2-replay-sim)" time="0.000">
    </testcase>
    <testcase classname="cutover:switch-no-drain.cutover" name="own.scan (seed -2181245163754200024, 20261225-191638-cutover-switch-no-drain-2-replay-sim)" time="0.000">
      <skipped message="nothing to examine"/>
    </testcase>
    <testcase classname="cutover:switch-no-drain.cutover" name="live.available (seed -2181245163754200024, 20261225-191638-cutover-switch-no-drain-2-replay-sim)" time="0.000">
      <failure type="unserved" message="A read did not succeed, although there was no fault.">A read did not succeed, although there was no fault.
   0.458  map  switch {&quot;to&quot;:&quot;o3&quot;}  ◄ meanwhile
   0.480  r1   read 100, unknown   ◄ the connection to the owner was closed
report: docs/examples/cutover-switch-no-drain/report.html
again:
./faultline run docs/examples/cutover-switch-no-drain</failure>
    </testcase>
    <testcase classname="cutover:switch-no-drain.cutover" name="live.progress (seed -2181245163754200024, 20261225-191638-cutover-switch-no-drain-2-replay-sim)" time="0.000">
      <skipped message="nothing to examine"/>
    </testcase>
    <testcase classname="cutover:switch-no-drain.cutover" name="node.no-crash (seed -2181245163754200024, 20261225-191638-cutover-switch-no-drain-2-replay-sim)" time="0.000">
    </testcase>
  </testsuite>
</testsuites>
