<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.clusterarium</groupId>
    <artifactId>clusterarium</artifactId>
    <version>2.0.0</version>
  </parent>
  <artifactId>clusterarium-screenshots</artifactId>
  <name>Clusterarium screenshots</name>

  <properties>
    <pictures/>
    <test.jvm.args>-Xmx1g -Dglass.platform=Headless -Dprism.order=sw -Djava.awt.headless=true -Duser.timezone=UTC --enable-native-access=ALL-UNNAMED</test.jvm.args>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.clusterarium</groupId>
      <artifactId>clusterarium-app</artifactId>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <!-- mvn -Pscreenshots verify: draws every picture of the catalogue into this folder -->
      <id>screenshots</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>pictures</id>
                <phase>verify</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>${java.command}</executable>
                  <arguments>
                    <argument>-Xmx1g</argument>
                    <argument>-Dglass.platform=Headless</argument>
                    <argument>-Dprism.order=sw</argument>
                    <argument>-Djava.awt.headless=true</argument>
                    <argument>-Duser.timezone=UTC</argument>
                    <argument>--enable-native-access=ALL-UNNAMED</argument>
                    <argument>-classpath</argument>
                    <classpath/>
                    <argument>org.clusterarium.screenshots.ScreenshotsMain</argument>
                    <argument>${project.basedir}</argument>
                    <argument>${pictures}</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
