// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Files with keys. What is read of one and written again is read as the same; an error names a line.

#include "cluster/control/store/key_file.h"
#include "tests/fuzz/fuzz_target.h"

#include <sstream>

using namespace raftarium;

std::vector<std::string> fuzz::seeds() {
    const std::string lines = control::keyFileLine("app/theme", "dark", 7) + control::keyFileLine("\xff", "1", 0);
    std::string wide = "\xFF\xFE";
    for (const char c : lines) wide += {c, '\0'};
    return {
        lines,
        wide,
        R"([{"key":"a","value":1.5},{"key":"b","value":true,},])",
        R"({"app/theme":"d\u00e9j\ud834\udd1e","app/size":-12,"nested":{"a":[1,null]}})",
        R"({"header":{"revision":5},"kvs":[{"key":"YQ==","mod_revision":2,"value":"MQ=="},{"key":"Yg=="}],"count":2})",
        R"([{"Key":"a","Flags":0,"Value":"MQ=="},{"Key":"b/","Flags":1,"Value":null}])",
        R"({"kvs":[{"key":"YQ==","certain":false}],)"
        R"("doubtful_keys":[{"key":"YQ==","other_values":[{"value":"MQ=="}]}]})",
        R"([{"key":"YQ==","mod_revision":2,"value":"MQ=="}])"};
}

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    std::istringstream in(std::string(reinterpret_cast<const char*>(data), size));
    const auto read = control::readKeys(in, "FILE");
    if (!read) {
        const std::string& text = read.error().text;
        if (!text.starts_with("FILE, line ") && text != "FILE contains no keys") fuzz::finding("no line in: " + text);
        return 0;
    }
    std::string written;
    for (const control::StoredKey& one : read->keys)
        written += control::keyFileLine(one.key, one.value, one.hadLease ? 1 : 0);
    std::istringstream again(written);
    const auto second = control::readKeys(again, "FILE");
    if (!second) fuzz::finding("cannot be read again: " + second.error().text);
    if (second->keys != read->keys) fuzz::finding("reads differently when it was written again");
    return 0;
}
