<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="urls:seen-before-enqueue" tests="5" failures="1" errors="0" skipped="2" time="0.502">
  <testsuite name="urls:seen-before-enqueue" tests="5" failures="1" errors="0" skipped="2" time="0.502">
    <properties>
      <property name="seed" value="257697922044578560"/>
      <property name="environment" value="sim"/>
      <property name="run" value="20261225-191407-urls-seen-before-enqueue-2-replay-sim"/>
      <property name="again" value="./faultline run docs/examples/urls-seen-before-enqueue"/>
    </properties>
    <testcase classname="urls:seen-before-enqueue.crawl" name="experiment (seed 257697922044578560, 20261225-191407-urls-seen-before-enqueue-2-replay-sim)" time="0.502">
    </testcase>
    <testcase classname="urls:seen-before-enqueue.crawl" name="crawl.complete (seed 257697922044578560, 20261225-191407-urls-seen-before-enqueue-2-replay-sim)" time="0.000">
      <failure type="lost-url" message="The URL h1/0 is reachable, and is neither stored nor waiting to be fetched.">The URL h1/0 is reachable, and is neither stored nor waiting to be fetched.
   0.000  frontier  seed &quot;h1/0&quot; ok
   0.200  f1        kill frontier  ············▒·················
   0.210  f1        kill frontier ends
   0.500  frontier  results: 0 pages, 0 pending  ◄ without h1/0
report: docs/examples/urls-seen-before-enqueue/report.html
again:
./faultline run docs/examples/urls-seen-before-enqueue</failure>
    </testcase>
    <testcase classname="urls:seen-before-enqueue.crawl" name="crawl.once (seed 257697922044578560, 20261225-191407-urls-seen-before-enqueue-2-replay-sim)" time="0.000">
      <skipped message="nothing to examine"/>
    </testcase>
    <testcase classname="urls:seen-before-enqueue.crawl" name="crawl.polite (seed 257697922044578560, 20261225-191407-urls-seen-before-enqueue-2-replay-sim)" time="0.000">
      <skipped message="nothing to examine"/>
    </testcase>
    <testcase classname="urls:seen-before-enqueue.crawl" name="node.no-crash (seed 257697922044578560, 20261225-191407-urls-seen-before-enqueue-2-replay-sim)" time="0.000">
    </testcase>
  </testsuite>
</testsuites>
