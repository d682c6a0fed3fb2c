// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "tests/bench/noop_edge.h"

#include "cluster/server/rpc/edge/edge_server.h"
#include "proto/etcd/rpc.pb.h"
#include "tests/ports/free_ports.h"

#include <sys/resource.h>

namespace raftarium::bench {

struct NoopEdge::Parts {
    int port = test::freePort();
    rpc::EdgeThread edge{"edge"};
    rpc::MethodTable methods;
    rpc::EdgeServer server{edge, &methods, nullptr, limits(), {}, [](const std::string&) {}};
    std::string error;

    static rpc::EdgeLimits limits() {
        rpc::EdgeLimits out;
        out.receiveMessageBytesMax = 2 << 20;
        return out;
    }
};

NoopEdge::NoopEdge() : m_parts(std::make_unique<Parts>()) {
    rpc::Method put;
    put.path = "/etcdserverpb.KV/Put";
    put.handle = [](rpc::UnaryCall& call) {
        etcdserverpb::PutRequest request;
        if (call.parse(request)) call.reply(etcdserverpb::PutResponse());
    };
    m_parts->methods.add(std::move(put));
    const std::string url = "http://127.0.0.1:" + std::to_string(m_parts->port);
    rpc::EdgePort port;
    port.flag = "bench";
    port.url = url;
    auto address = base::Url::parse(url);
    if (address) {
        port.address = *address;
        if (const auto opened = m_parts->server.open(port, {}); !opened) m_parts->error = opened.error().text;
    } else {
        m_parts->error = address.error().text;
    }
    m_parts->edge.start();
    m_parts->server.begin();
}

NoopEdge::~NoopEdge() = default;

const std::string& NoopEdge::error() const { return m_parts->error; }
int NoopEdge::port() const { return m_parts->port; }

double NoopEdge::stop() {
    double seconds = 0;
    m_parts->edge.runAndWait([&seconds] {
        rusage usage{};
        getrusage(RUSAGE_THREAD, &usage);
        seconds = static_cast<double>(usage.ru_utime.tv_sec + usage.ru_stime.tv_sec) +
                  static_cast<double>(usage.ru_utime.tv_usec + usage.ru_stime.tv_usec) / 1e6;
    });
    m_parts->server.end(base::kSecond);
    m_parts->edge.stop();
    return seconds;
}

}  // namespace raftarium::bench
