<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.clusterarium</groupId>
    <artifactId>clusterarium</artifactId>
    <version>2.0.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <!-- an ordinary module, because the tests of several others need it: a jar of test classes is missing where tests are skipped -->
  <artifactId>clusterarium-test-servers</artifactId>
  <name>Clusterarium test-servers</name>

  <properties>
    <!-- only tests use these classes -->
    <maven.main.skip>${maven.test.skip}</maven.main.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.clusterarium</groupId>
      <artifactId>clusterarium-model</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>compile</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
    </dependency>
  </dependencies>
</project>
