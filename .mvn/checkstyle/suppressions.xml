<?xml version="1.0"?>
<!DOCTYPE suppressions PUBLIC "-//Checkstyle//DTD SuppressionFilter Configuration 1.2//EN"
    "https://checkstyle.org/dtds/suppressions_1_2.dtd">
<!-- Each entry stands below the reason for it. -->
<suppressions>
  <!-- A test's name and assertions are its text, and a test package repeats the one it tests. -->
  <suppress checks="MissingJavadocType|JavadocPackage" files="[/\\]src[/\\]test[/\\]java[/\\]"/>

  <!-- The command line's job is to print. -->
  <suppress id="SystemOut" files="[/\\](commands|server|tools)[/\\]src[/\\]"/>

  <!-- A process of a benchmark, which prints its result for the command line. -->
  <suppress id="SystemOut" files="[/\\]DiskNode\.java"/>

  <!-- The second process of a storage's contract, which prints its answers for the test. -->
  <suppress id="SystemOut" files="[/\\]OtherProcess\.java"/>

  <!-- An example shows its result to the person who runs it. -->
  <suppress id="SystemOut" files="[/\\]examples[/\\]"/>

  <!-- These constructors must keep the parameters that they were released with. -->
  <suppress id="ConstructorParameterNumber" files="[/\\](NodeConfig|NodeStatus|SimulationReport)\.java"/>
</suppressions>
