<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="sidecar:stale-endpoint" tests="7" failures="1" errors="0" skipped="0" time="1.701">
  <testsuite name="sidecar:stale-endpoint" tests="7" failures="1" errors="0" skipped="0" time="1.701">
    <properties>
      <property name="seed" value="5654598136068659827"/>
      <property name="environment" value="sim"/>
      <property name="run" value="bank-sidecar-stale-endpoint-replay-sim"/>
      <property name="again" value="./faultline run docs/examples/sidecar-stale-endpoint"/>
    </properties>
    <testcase classname="sidecar:stale-endpoint.mesh" name="experiment (seed 5654598136068659827, bank-sidecar-stale-endpoint-replay-sim)" time="1.701">
    </testcase>
    <testcase classname="sidecar:stale-endpoint.mesh" name="retry.at-most-once (seed 5654598136068659827, bank-sidecar-stale-endpoint-replay-sim)" time="0.000">
    </testcase>
    <testcase classname="sidecar:stale-endpoint.mesh" name="retry.bounded (seed 5654598136068659827, bank-sidecar-stale-endpoint-replay-sim)" time="0.000">
    </testcase>
    <testcase classname="sidecar:stale-endpoint.mesh" name="retry.deadline (seed 5654598136068659827, bank-sidecar-stale-endpoint-replay-sim)" time="0.000">
    </testcase>
    <testcase classname="sidecar:stale-endpoint.mesh" name="mesh.routing (seed 5654598136068659827, bank-sidecar-stale-endpoint-replay-sim)" time="0.000">
    </testcase>
    <testcase classname="sidecar:stale-endpoint.mesh" name="live.available (seed 5654598136068659827, bank-sidecar-stale-endpoint-replay-sim)" time="0.000">
      <failure type="unserved" message="A post did not succeed, although faults had hit only nodes that the system can spare.">A post did not succeed, although faults had hit only nodes that the system can spare.
   0.000  f1     partition from control to proxy  ▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒
   0.901  f2     pause b1 (backend)               ▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒
   1.212  proxy  post /stable q203, unknown  ◄ no backend has served it
report: docs/examples/sidecar-stale-endpoint/report.html
again:
./faultline run docs/examples/sidecar-stale-endpoint</failure>
    </testcase>
    <testcase classname="sidecar:stale-endpoint.mesh" name="node.no-crash (seed 5654598136068659827, bank-sidecar-stale-endpoint-replay-sim)" time="0.000">
    </testcase>
  </testsuite>
</testsuites>
