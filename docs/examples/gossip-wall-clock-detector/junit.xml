<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="gossip:wall-clock-detector" tests="9" failures="1" errors="0" skipped="5" time="2.600">
  <testsuite name="gossip:wall-clock-detector" tests="9" failures="1" errors="0" skipped="5" time="2.600">
    <properties>
      <property name="seed" value="4774050651617834182"/>
      <property name="environment" value="sim"/>
      <property name="run" value="20261225-072541-gossip-wall-clock-detector-2-replay-sim"/>
      <property name="again" value="./faultline run docs/examples/gossip-wall-clock-detector"/>
    </properties>
    <testcase classname="gossip:wall-clock-detector.membership" name="experiment (seed 4774050651617834182, 20261225-072541-gossip-wall-clock-detector-2-replay-sim)" time="2.600">
    </testcase>
    <testcase classname="gossip:wall-clock-detector.membership" name="fd.accuracy (seed 4774050651617834182, 20261225-072541-gossip-wall-clock-detector-2-replay-sim)" time="0.000">
      <failure type="false-suspicion" message="n2 suspected n1, although both had been running and connected for at least 1s.">n2 suspected n1, although both had been running and connected for at least 1s.
   2.500  f2  clock.step n2 (node)  ▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒
   2.500  n2  view: leader n2, alive [n2]  ◄ n1 is missing
report: docs/examples/gossip-wall-clock-detector/report.html
again:
./faultline run docs/examples/gossip-wall-clock-detector</failure>
    </testcase>
    <testcase classname="gossip:wall-clock-detector.membership" name="fd.completeness (seed 4774050651617834182, 20261225-072541-gossip-wall-clock-detector-2-replay-sim)" time="0.000">
      <skipped message="nothing to examine"/>
    </testcase>
    <testcase classname="gossip:wall-clock-detector.membership" name="fd.freshness (seed 4774050651617834182, 20261225-072541-gossip-wall-clock-detector-2-replay-sim)" time="0.000">
      <skipped message="nothing to examine"/>
    </testcase>
    <testcase classname="gossip:wall-clock-detector.membership" name="conv.one-leader (seed 4774050651617834182, 20261225-072541-gossip-wall-clock-detector-2-replay-sim)" time="0.000">
    </testcase>
    <testcase classname="gossip:wall-clock-detector.membership" name="own.one-per-epoch (seed 4774050651617834182, 20261225-072541-gossip-wall-clock-detector-2-replay-sim)" time="0.000">
      <skipped message="nothing to examine"/>
    </testcase>
    <testcase classname="gossip:wall-clock-detector.membership" name="own.epoch-order (seed 4774050651617834182, 20261225-072541-gossip-wall-clock-detector-2-replay-sim)" time="0.000">
      <skipped message="nothing to examine"/>
    </testcase>
    <testcase classname="gossip:wall-clock-detector.membership" name="live.progress (seed 4774050651617834182, 20261225-072541-gossip-wall-clock-detector-2-replay-sim)" time="0.000">
      <skipped message="nothing to examine"/>
    </testcase>
    <testcase classname="gossip:wall-clock-detector.membership" name="node.no-crash (seed 4774050651617834182, 20261225-072541-gossip-wall-clock-detector-2-replay-sim)" time="0.000">
    </testcase>
  </testsuite>
</testsuites>
