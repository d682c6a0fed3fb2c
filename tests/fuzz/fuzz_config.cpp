// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Fuzzes --config-file, from the bytes of the file to the checked configuration. No node is started.

#include "cluster/server/node/config/flag_table.h"
#include "cluster/server/node/config/parse_config.h"
#include "tests/fuzz/fuzz_target.h"

#include <sys/mman.h>
#include <unistd.h>

using namespace raftarium;

std::vector<std::string> fuzz::seeds() {
    std::vector<std::string> out{
        "name: n1\nlisten-client-urls: http://127.0.0.1:2379,unix://a:1\nadvertise-client-urls: http://[::1]:2379\n",
        "initial-cluster: n1=http://localhost:2380\nquota-backend-bytes: 4.294967296e+09\nelection-timeout: 1_000\n",
        "base: &b {auto-tls: yes}\nclient-transport-security: {<<: *b}\npeer-transport-security: *b\n",
        "log-outputs: [stderr, a.log]\nenable-log-rotation: true\nlog-rotation-config-json: '{\"maxsize\": 5}'\n",
        R"({"feature-gates": {"InitialCorruptCheck": true}, "auto-compaction-retention": "1h30m"})",
        std::string("\xFF\xFEn\0a\0m\0\x65\0:\0 \0\x3D\xD8\x00\xDE", 18)};
    for (const node::Flag& flag : node::flagTable())
        out.push_back(std::string(flag.name) + (flag.boolean ? ": true\n" : ": 10\n"));
    return out;
}

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    static const int file = ::memfd_create("config", 0);
    if (::ftruncate(file, 0) != 0 || ::pwrite(file, data, size, 0) != static_cast<ssize_t>(size))
        fuzz::finding("cannot write the in-memory file");
    const auto parsed = node::parseConfig({"--config-file=/proc/self/fd/" + std::to_string(file)}, {});
    if (!parsed && parsed.error().text.empty()) fuzz::finding("an error has no message");
    return 0;
}
