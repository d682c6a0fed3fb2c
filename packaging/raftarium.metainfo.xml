<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<component type="desktop-application">
  <!-- The project has no domain to base a reverse-DNS ID on. -->
  <id>local.raftarium.Raftarium</id>
  <metadata_license>CC0-1.0</metadata_license>
  <project_license>Apache-2.0</project_license>
  <name>Raftarium</name>
  <summary>Watch a real Raft cluster in action</summary>
  <summary xml:lang="zh_CN">观察真实的 Raft 集群如何工作</summary>
  <developer_name>The Raftarium authors</developer_name>
  <description>
    <p>
      Raftarium starts real node processes on your computer, each a complete distributed key-value store, and animates their
      elections, votes, log replication and commits. Click a node to kill, pause or isolate it, then rewind to see why the next
      leader won.
    </p>
    <p>Guided lessons are available in English and Chinese. The nodes implement etcd's API, so etcdctl works with them.</p>
  </description>
  <launchable type="desktop-id">raftarium.desktop</launchable>
  <icon type="stock">raftarium</icon>
  <categories>
    <category>Education</category>
    <category>ComputerScience</category>
  </categories>
  <provides>
    <binary>raftarium</binary>
    <binary>raftarium-node</binary>
    <binary>raftariumctl</binary>
    <mediatype>application/x-raftarium-recording</mediatype>
  </provides>
  <content_rating type="oars-1.1"/>
</component>
