<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="grants:valet-unsigned-expiry" tests="9" failures="1" errors="0" skipped="6" time="1.200">
  <testsuite name="grants:valet-unsigned-expiry" tests="9" failures="1" errors="0" skipped="6" time="1.200">
    <properties>
      <property name="seed" value="1"/>
      <property name="environment" value="sim"/>
      <property name="run" value="grants-valet-unsigned-expiry"/>
      <property name="again" value="./faultline run docs/examples/grants-valet-unsigned-expiry"/>
    </properties>
    <testcase classname="grants:valet-unsigned-expiry.valet-key" name="experiment (seed 1, grants-valet-unsigned-expiry)" time="1.200">
    </testcase>
    <testcase classname="grants:valet-unsigned-expiry.valet-key" name="capability.honored (seed 1, grants-valet-unsigned-expiry)" time="0.000">
      <skipped message="nothing to examine"/>
    </testcase>
    <testcase classname="grants:valet-unsigned-expiry.valet-key" name="capability.authentic (seed 1, grants-valet-unsigned-expiry)" time="0.000">
      <failure type="altered" message="A request to read /files/7 with key k4 was accepted, although the client had altered its field &#39;expires&#39;.">A request to read /files/7 with key k4 was accepted, although the client had altered its field &#39;expires&#39;.
   0.060  bearer  issue k4: read /files/7, for 500 ms, signing key 1
   1.100  bearer  use k4 with &#39;expires&#39; altered: read /files/7 accepted  ◄ should be refused
report: docs/examples/grants-valet-unsigned-expiry/report.html
again:
./faultline run docs/examples/grants-valet-unsigned-expiry</failure>
    </testcase>
    <testcase classname="grants:valet-unsigned-expiry.valet-key" name="capability.scope (seed 1, grants-valet-unsigned-expiry)" time="0.000">
      <skipped message="nothing to examine"/>
    </testcase>
    <testcase classname="grants:valet-unsigned-expiry.valet-key" name="capability.lifetime (seed 1, grants-valet-unsigned-expiry)" time="0.000">
      <skipped message="nothing to examine"/>
    </testcase>
    <testcase classname="grants:valet-unsigned-expiry.valet-key" name="capability.single-use (seed 1, grants-valet-unsigned-expiry)" time="0.000">
      <skipped message="nothing to examine"/>
    </testcase>
    <testcase classname="grants:valet-unsigned-expiry.valet-key" name="capability.revocation (seed 1, grants-valet-unsigned-expiry)" time="0.000">
      <skipped message="nothing to examine"/>
    </testcase>
    <testcase classname="grants:valet-unsigned-expiry.valet-key" name="live.progress (seed 1, grants-valet-unsigned-expiry)" time="0.000">
      <skipped message="nothing to examine"/>
    </testcase>
    <testcase classname="grants:valet-unsigned-expiry.valet-key" name="node.no-crash (seed 1, grants-valet-unsigned-expiry)" time="0.000">
    </testcase>
  </testsuite>
</testsuites>
