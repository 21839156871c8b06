<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
  xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>org.clusterarium</groupId>
    <artifactId>clusterarium</artifactId>
    <version>2.0.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>clusterarium-others</artifactId>
  <packaging>pom</packaging>
  <name>Clusterarium other modules</name>
  <description>The modules that mvn -Prun does not need. Every other profile adds this list.</description>

  <modules>
    <module>../../src-test/format</module>
    <module>../../installer</module>
    <module>../../screenshots</module>
    <module>../../src-test</module>
  </modules>
</project>
