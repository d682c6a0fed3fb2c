raftarium_tests(proxy LABEL unit SOURCES
  fake_member.cpp
  proxy_fixture.cpp
  test_proxy_etcd.cpp
  test_proxy_requests.cpp
  test_proxy_streams.cpp
  DEPS raftarium_proxy raftarium_test_ports)
add_dependencies(test_proxy raftarium-node raftariumctl)
