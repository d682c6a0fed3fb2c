// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// raftarium-node-mutant is raftarium-node with one Raft rule disabled, to show what breaks. It is not for real data: it
// rejects directories written by another program, and no member can join its clusters.
//
//   raftarium-node-mutant --missing-rule=NAME FLAGS   see "raftariumctl schedule rules" and raftarium-node's flags
//   raftarium-node-mutant find-schedule ...           see finder_main.h
//
// RAFTARIUM_MUTANT=N selects a seeded bug by its number (cluster/server/raft/mutant.h), for tests.
#include "cluster/common/base/audit.h"
#include "cluster/common/base/numbers.h"
#include "cluster/tools/mutant/finder_main.h"
#include "cluster/tools/mutant/mutant_of.h"
#include "cluster/tools/node_program.h"

#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <string>
#include <string_view>
#include <vector>

namespace raftarium::raft {
Mutant activeMutant = Mutant::none;
}

namespace {

using namespace raftarium;
namespace fs = std::filesystem;

constexpr int kExitBadFlags = 2;
constexpr std::string_view kMissingRule = "--missing-rule=";
constexpr const char* kMark = "written-without-a-rule";  // a file in the data directory

base::Status claimDirectory(const node::Config& config) {
    const fs::path directory = config.dataDir.empty() ? config.name + ".etcd" : config.dataDir;
    std::error_code error;
    if (fs::exists(directory / kMark, error)) return {};
    if (fs::exists(directory / "member", error))
        return base::Error{
            base::Errc::exists,
            directory.string() +
                " contains a regular member's data, which this program could corrupt: choose another directory"};
    fs::create_directories(directory, error);
    if (error || !std::ofstream(directory / kMark).put('\n').flush())
        return base::Error{base::Errc::ioError, "cannot write to " + directory.string()};
    return {};
}

// Returns false if there is no such rule.
bool chooseMutant(std::vector<std::string>& arguments) {
    if (const char* number = std::getenv("RAFTARIUM_MUTANT"))
        raft::activeMutant = static_cast<raft::Mutant>(base::parseNumber<std::uint8_t>(number).value_or(0));
    for (auto it = arguments.begin(); it != arguments.end(); ++it) {
        if (!it->starts_with(kMissingRule)) continue;
        const auto rule = schedule::missingRule(std::string_view(*it).substr(kMissingRule.size()));
        raft::activeMutant = rule ? tools::mutantOf(*rule) : raft::Mutant::none;
        if (raft::activeMutant == raft::Mutant::none) {
            std::fprintf(stderr, "raftarium-node-mutant: %s does not name a rule that can be disabled\n", it->c_str());
            return false;
        }
        arguments.erase(it);
        break;
    }
    return true;
}

}  // namespace

int main(int argc, char** argv) {
    base::setAuditsEnabled(false);  // this program exists to break the invariants
    std::vector<std::string> arguments(argv + 1, argv + argc);
    if (!arguments.empty() && arguments.front() == "find-schedule")
        return tools::findSchedule({arguments.begin() + 1, arguments.end()});
    if (!chooseMutant(arguments)) return kExitBadFlags;
    return tools::runNode(std::move(arguments), {[](node::Config& config) {
                              config.takesMembers = false;
                              config.lacksRule = raft::activeMutant != raft::Mutant::none;
                              return claimDirectory(config);
                          }});
}
