<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN"
    "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- The numbers and habits of CONTRIBUTING.md. What a class may call and import is checked by ArchUnit and TidyTest in
     integration-tests, which see the whole tree. -->
<module name="Checker">
  <property name="charset" value="UTF-8"/>
  <property name="severity" value="error"/>
  <property name="fileExtensions" value="java"/>

  <module name="SuppressionFilter">
    <property name="file" value="${checkstyle.suppressions.file}"/>
    <property name="optional" value="false"/>
  </module>

  <module name="FileLength">
    <property name="max" value="600"/>
  </module>
  <module name="LineLength">
    <property name="max" value="100"/>
    <property name="ignorePattern" value="^(package|import) .*|.*https?://\S{60,}.*"/>
  </module>
  <module name="FileTabCharacter">
    <property name="eachLine" value="true"/>
  </module>
  <module name="NewlineAtEndOfFile">
    <property name="lineSeparator" value="lf"/>
  </module>
  <module name="JavadocPackage"/>
  <module name="RegexpSingleline">
    <property name="id" value="UnfinishedWork"/>
    <property name="format" value="\b(FIXME|TODO|XXX)\b"/>
    <property name="message" value="Finish it, or open an issue and leave the mark out."/>
  </module>

  <module name="TreeWalker">
    <module name="MethodLength">
      <property name="max" value="60"/>
    </module>
    <module name="ParameterNumber">
      <property name="tokens" value="METHOD_DEF"/>
      <property name="max" value="7"/>
      <property name="ignoreOverriddenMethods" value="true"/>
    </module>
    <!-- Records state their components once, in the header, and are exempt. -->
    <module name="ParameterNumber">
      <property name="id" value="ConstructorParameterNumber"/>
      <property name="tokens" value="CTOR_DEF"/>
      <property name="max" value="8"/>
    </module>

    <module name="MissingJavadocType">
      <property name="scope" value="public"/>
    </module>
    <module name="AvoidStarImport"/>
    <module name="RedundantImport"/>
    <module name="UnusedImports"/>

    <module name="NoFinalizer"/>
    <module name="VisibilityModifier">
      <!-- Public and mutable is refused; package-private and protected state stays within one package's care. -->
      <property name="packageAllowed" value="true"/>
      <property name="protectedAllowed" value="true"/>
      <property name="allowPublicFinalFields" value="true"/>
    </module>
    <module name="RegexpSinglelineJava">
      <property name="id" value="SystemOut"/>
      <property name="format" value="\bSystem\s*\.\s*(out|err)\b"/>
      <property name="ignoreComments" value="true"/>
      <property name="message" value="Only the command line prints: return the text, or log it in the runtime."/>
    </module>

    <module name="OneTopLevelClass"/>
    <module name="OuterTypeFilename"/>
    <module name="ModifierOrder"/>
    <module name="EmptyStatement"/>
    <module name="ArrayTypeStyle"/>
    <module name="UpperEll"/>
  </module>
</module>
