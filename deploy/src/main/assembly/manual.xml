<?xml version="1.0" encoding="UTF-8"?>
<!--
  Copies the manual, and the files that an operator or a client author needs with it, into the distribution. Each keeps its
  path in the checkout, so links and messages are right in both. Properties: checkout, stage.
-->
<project name="manual" default="copy">
  <target name="copy">
    <copy todir="${stage}">
      <fileset dir="${checkout}">
        <include name="docs/**"/>
        <include name="deploy/monitoring/kq-alerts.yml"/>
        <include name="deploy/monitoring/kq-dashboard.json"/>
        <include name="examples/systems/mirror/to-kq.properties"/>
        <include name="examples/systems/mirror/back-*.json"/>
        <include name="examples/systems/mirror/SameNames.java"/>
        <include name="examples/systems/connect/worker.properties"/>
        <include name="protocol/src/main/proto/**/*.proto"/>
        <include name="benchmarks/results/**"/>
      </fileset>
    </copy>
    <!-- The same set, as a pattern for link targets. -->
    <property name="shipped"
              value="docs[/)]|deploy/monitoring(?:\)|/kq-alerts\.yml|/kq-dashboard\.json)|protocol/src/main/proto|benchmarks/results"/>

    <unlink pages="docs/*.md" up="\.\./"/>
    <unlink pages="docs/*/*.md" up="\.\./\.\./"/>
  </target>

  <!-- Turns a link to a file that is not shipped into its path. `up` leads from the pages to the checkout. -->
  <macrodef name="unlink">
    <attribute name="pages"/>
    <attribute name="up"/>
    <sequential>
      <replaceregexp encoding="UTF-8" flags="g" match="\[([^\[\]]*)\]\(@{up}(?!${shipped})([^)#]*)[^)]*\)"
                     replace="\1 (`\2` in the source tree)">
        <fileset dir="${stage}" includes="@{pages}"/>
      </replaceregexp>
    </sequential>
  </macrodef>
</project>
