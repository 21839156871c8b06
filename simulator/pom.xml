<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.clusterarium</groupId>
    <artifactId>clusterarium</artifactId>
    <version>2.0.0</version>
  </parent>
  <artifactId>clusterarium-simulator</artifactId>
  <name>Clusterarium simulator</name>

  <dependencies>
    <dependency>
      <groupId>org.clusterarium</groupId>
      <artifactId>clusterarium-model</artifactId>
    </dependency>
    <dependency>
      <groupId>org.clusterarium</groupId>
      <artifactId>clusterarium-embedded-node</artifactId>
    </dependency>
    <dependency>
      <groupId>io.lettuce</groupId>
      <artifactId>lettuce-core</artifactId>
    </dependency>
    <!-- for the extension FaultLab; the tests that use it bring their own JUnit -->
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.clusterarium</groupId>
      <artifactId>clusterarium-test-servers</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

</project>
