<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN"
    "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- Sizes only: format is Spotless' work, structure is ArchUnit's. There is no suppression file on purpose. -->
<module name="Checker">
  <module name="FileLength"><property name="max" value="700"/></module>
  <module name="JavadocPackage"/>
  <module name="TreeWalker">
    <module name="MethodLength"><property name="max" value="70"/></module>
    <module name="ParameterNumber"><property name="max" value="7"/></module>
    <module name="MissingJavadocType"><property name="scope" value="public"/></module>
  </module>
</module>
