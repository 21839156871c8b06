<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.clusterarium</groupId>
    <artifactId>clusterarium</artifactId>
    <version>1.0.0</version>
  </parent>
  <artifactId>clusterarium-model</artifactId>
  <name>Clusterarium model</name>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <!-- what the node needs is compiled once more, for the Java 17 on which it may run; NodeNeedsTest knows if something is missing here -->
            <id>module-descriptor</id>
            <configuration>
              <includes combine.children="append">
                <include>org/clusterarium/model/topology/*.java</include>
                <include>org/clusterarium/model/trace/TraceEvent.java</include>
                <include>org/clusterarium/model/deployment/DeploymentKind.java</include>
                <include>org/clusterarium/model/deployment/Fault.java</include>
                <include>org/clusterarium/model/deployment/NodeCommand.java</include>
                <include>org/clusterarium/model/deployment/NodeReply.java</include>
                <include>org/clusterarium/model/deployment/ProcessState.java</include>
                <include>org/clusterarium/model/deployment/RespReader.java</include>
                <include>org/clusterarium/model/deployment/Trouble.java</include>
                <include>org/clusterarium/model/text/PlainText.java</include>
                <include>org/clusterarium/model/deployment/SecretParameters.java</include>
                <include>org/clusterarium/model/keyspace/Allocation.java</include>
                <include>org/clusterarium/model/keyspace/ArraySize.java</include>
                <include>org/clusterarium/model/parse/ConfigValue.java</include>
                <include>org/clusterarium/model/keyspace/KeyType.java</include>
                <include>org/clusterarium/model/keyspace/ValueSize.java</include>
                <include>org/clusterarium/model/deployment/SecretLabels.java</include>
                <include>org/clusterarium/model/text/KeyName.java</include>
                <include>org/clusterarium/model/text/QuotedWords.java</include>
                <include>org/clusterarium/model/text/Failures.java</include>
                <include>org/clusterarium/model/text/WireName.java</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

</project>
