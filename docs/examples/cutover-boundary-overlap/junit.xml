<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="cutover:boundary-overlap" tests="9" failures="1" errors="0" skipped="6" time="0.500">
  <testsuite name="cutover:boundary-overlap" tests="9" failures="1" errors="0" skipped="6" time="0.500">
    <properties>
      <property name="seed" value="257697922044578560"/>
      <property name="environment" value="sim"/>
      <property name="run" value="20261225-191209-cutover-boundary-overlap-2-replay-sim"/>
      <property name="again" value="./faultline run docs/examples/cutover-boundary-overlap"/>
    </properties>
    <testcase classname="cutover:boundary-overlap.cutover" name="experiment (seed 257697922044578560, 20261225-191209-cutover-boundary-overlap-2-replay-sim)" time="0.500">
    </testcase>
    <testcase classname="cutover:boundary-overlap.cutover" name="own.epoch-order (seed 257697922044578560, 20261225-191209-cutover-boundary-overlap-2-replay-sim)" time="0.000">
      <skipped message="nothing to examine"/>
    </testcase>
    <testcase classname="cutover:boundary-overlap.cutover" name="own.one-per-epoch (seed 257697922044578560, 20261225-191209-cutover-boundary-overlap-2-replay-sim)" time="0.000">
      <skipped message="nothing to examine"/>
    </testcase>
    <testcase classname="cutover:boundary-overlap.cutover" name="own.one-shard (seed 257697922044578560, 20261225-191209-cutover-boundary-overlap-2-replay-sim)" time="0.000">
      <failure type="two-shards" message="A version of the map gives key 700 to two shards.">A version of the map gives key 700 to two shards.
   0.000  map  split → version 2: 500 to 700 at o2, 700 to 999 at o3  ◄ both have key 700
report: docs/examples/cutover-boundary-overlap/report.html
again:
./faultline run docs/examples/cutover-boundary-overlap</failure>
    </testcase>
    <testcase classname="cutover:boundary-overlap.cutover" name="linearizable (seed 257697922044578560, 20261225-191209-cutover-boundary-overlap-2-replay-sim)" time="0.000">
      <skipped message="nothing to examine"/>
    </testcase>
    <testcase classname="cutover:boundary-overlap.cutover" name="own.scan (seed 257697922044578560, 20261225-191209-cutover-boundary-overlap-2-replay-sim)" time="0.000">
      <skipped message="nothing to examine"/>
    </testcase>
    <testcase classname="cutover:boundary-overlap.cutover" name="live.available (seed 257697922044578560, 20261225-191209-cutover-boundary-overlap-2-replay-sim)" time="0.000">
      <skipped message="nothing to examine"/>
    </testcase>
    <testcase classname="cutover:boundary-overlap.cutover" name="live.progress (seed 257697922044578560, 20261225-191209-cutover-boundary-overlap-2-replay-sim)" time="0.000">
      <skipped message="nothing to examine"/>
    </testcase>
    <testcase classname="cutover:boundary-overlap.cutover" name="node.no-crash (seed 257697922044578560, 20261225-191209-cutover-boundary-overlap-2-replay-sim)" time="0.000">
    </testcase>
  </testsuite>
</testsuites>
