<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="sidecar:half-open-unbounded" tests="4" failures="1" errors="0" skipped="1" time="1.046">
  <testsuite name="sidecar:half-open-unbounded" tests="4" failures="1" errors="0" skipped="1" time="1.046">
    <properties>
      <property name="seed" value="5906134432193480349"/>
      <property name="environment" value="sim"/>
      <property name="run" value="20261225-191232-sidecar-half-open-unbounded-2-replay-sim"/>
      <property name="again" value="./faultline run docs/examples/sidecar-half-open-unbounded"/>
    </properties>
    <testcase classname="sidecar:half-open-unbounded.breaker" name="experiment (seed 5906134432193480349, 20261225-191232-sidecar-half-open-unbounded-2-replay-sim)" time="1.046">
    </testcase>
    <testcase classname="sidecar:half-open-unbounded.breaker" name="breaker.protects (seed 5906134432193480349, 20261225-191232-sidecar-half-open-unbounded-2-replay-sim)" time="0.000">
      <failure type="too-many-probes" message="Breaker k1 let 3 calls through at once; it allows 2 until 3 have succeeded, and none had.">Breaker k1 let 3 calls through at once; it allows 2 until 3 have succeeded, and none had.
   0.030  proxy  call k1 k1.fail2 → &quot;failed&quot;        ◄ opens the breaker
   0.981  b1     receives k1.c1.6, works for 60 ms
   0.981  b2     receives k1.c2.6, works for 60 ms
   0.981  b2     receives k1.c3.6, works for 60 ms  ◄ one too many
report: docs/examples/sidecar-half-open-unbounded/report.html
again:
./faultline run docs/examples/sidecar-half-open-unbounded</failure>
    </testcase>
    <testcase classname="sidecar:half-open-unbounded.breaker" name="breaker.recovers (seed 5906134432193480349, 20261225-191232-sidecar-half-open-unbounded-2-replay-sim)" time="0.000">
      <skipped message="nothing to examine"/>
    </testcase>
    <testcase classname="sidecar:half-open-unbounded.breaker" name="node.no-crash (seed 5906134432193480349, 20261225-191232-sidecar-half-open-unbounded-2-replay-sim)" time="0.000">
    </testcase>
  </testsuite>
</testsuites>
