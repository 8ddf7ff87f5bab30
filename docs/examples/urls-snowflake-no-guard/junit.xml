<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="urls:snowflake-no-guard" tests="5" failures="2" errors="0" skipped="1" time="0.700">
  <testsuite name="urls:snowflake-no-guard" tests="5" failures="2" errors="0" skipped="1" time="0.700">
    <properties>
      <property name="seed" value="257697922044578560"/>
      <property name="environment" value="sim"/>
      <property name="run" value="20261225-191346-urls-snowflake-no-guard-2-replay-sim"/>
      <property name="again" value="./faultline run docs/examples/urls-snowflake-no-guard"/>
    </properties>
    <testcase classname="urls:snowflake-no-guard.short-urls" name="experiment (seed 257697922044578560, 20261225-191346-urls-snowflake-no-guard-2-replay-sim)" time="0.700">
    </testcase>
    <testcase classname="urls:snowflake-no-guard.short-urls" name="ids.unique (seed 257697922044578560, 20261225-191346-urls-snowflake-no-guard-2-replay-sim)" time="0.000">
      <failure type="twice" message="The id &quot;296o1s1v01&quot; was given out twice.">The id &quot;296o1s1v01&quot; was given out twice.
   0.000  f1  clock.step n2 (front)  ▒·····························
   0.020  n2  shorten &quot;site/10&quot; → &quot;296o1s1v01&quot;
   0.021  f1  clock.step n2 (front) ends
   0.670  n2  shorten &quot;site/24&quot; → &quot;296o1s1v01&quot;  ◄ the same id
report: docs/examples/urls-snowflake-no-guard/report.html
again:
./faultline run docs/examples/urls-snowflake-no-guard</failure>
    </testcase>
    <testcase classname="urls:snowflake-no-guard.short-urls" name="code.write-once (seed 257697922044578560, 20261225-191346-urls-snowflake-no-guard-2-replay-sim)" time="0.000">
      <failure type="two-urls" message="The code 296o1s1v01 stands for site/10, and for site/24.">The code 296o1s1v01 stands for site/10, and for site/24.
   0.000  f1  clock.step n2 (front)  ▒·····························
   0.020  n2  shorten &quot;site/10&quot; → &quot;296o1s1v01&quot;
   0.021  f1  clock.step n2 (front) ends
   0.670  n2  shorten &quot;site/24&quot; → &quot;296o1s1v01&quot;  ◄ the same code, another URL
report: docs/examples/urls-snowflake-no-guard/report.html
again:
./faultline run docs/examples/urls-snowflake-no-guard</failure>
    </testcase>
    <testcase classname="urls:snowflake-no-guard.short-urls" name="live.progress (seed 257697922044578560, 20261225-191346-urls-snowflake-no-guard-2-replay-sim)" time="0.000">
      <skipped message="nothing to examine"/>
    </testcase>
    <testcase classname="urls:snowflake-no-guard.short-urls" name="node.no-crash (seed 257697922044578560, 20261225-191346-urls-snowflake-no-guard-2-replay-sim)" time="0.000">
    </testcase>
  </testsuite>
</testsuites>
