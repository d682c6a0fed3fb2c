// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// mutant_run MUTANT transcripts DIRECTORY... | scenarios all | core SEEDS [FROM] | cluster SEEDS | lights SEEDS [FROM]:
// runs one kind of check on a core with the seeded bug of that number (0: none). Exit code 1 and a line "caught by ..."
// if the check sees it, 0 if not. "lights" are the checks that the app makes, from telemetry alone.
#include "cluster/common/base/audit.h"
#include "cluster/observe/checks/checker.h"
#include "cluster/server/raft/mutant.h"
#include "tests/conformance/drivers.h"
#include "tests/server/raft/core_simulation.h"
#include "tests/server/raft/stale_read.h"
#include "tests/sim/simulation.h"

#include <algorithm>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <format>
#include <fstream>
#include <sstream>
#include <string>
#include <sys/wait.h>
#include <unistd.h>
#include <vector>

namespace raftarium::raft {
Mutant activeMutant = Mutant::none;
}

using namespace raftarium;

namespace {

std::string where;

// The core's own checks end the process.
void onAbort(int) {
    char text[320];
    const char* const end = std::format_to_n(text, sizeof text, "caught by the core's own checks, {}\n", where).out;
    static_cast<void>(!write(STDOUT_FILENO, text, static_cast<std::size_t>(end - text)));
    _exit(1);
}

int caught(const std::string& by, const std::string& text) {
    std::printf("caught by %s, %s: %s\n", by.c_str(), where.c_str(), text.substr(0, text.find('\n')).c_str());
    return 1;
}

int scenarios() {
    where = "read after a repeated context";
    if (const auto fault = raft::testing::readAfterRepeatedContext()) return caught("a directed scenario", *fault);
    return 0;
}

int core(std::uint64_t seeds, std::uint64_t from) {
    for (std::uint64_t seed = from; seed < from + seeds; ++seed) {
        where = std::format("seed {}", seed);
        const auto result = raft::testing::Simulation(raft::testing::optionsOfSeed(seed)).run();
        if (result.fault) return caught("the core simulation", *result.fault);
    }
    return 0;
}

int cluster(std::uint64_t seeds) {
    for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
        where = std::format("seed {}", seed);
        const sim::Result result = sim::simulate(sim::optionsOfSeed(seed));
        if (result.fault) return caught(result.fault->check, result.fault->text);
    }
    return 0;
}

// In a process of its own for each seed: the core's own checks may end it before any property is broken.
int lights(std::uint64_t seeds, std::uint64_t from) {
    static constexpr const char* kLights[] = {"election safety",     "leader append-only",   "log matching",
                                              "leader completeness", "state machine safety", "linearizability"};
    for (std::uint64_t seed = from; seed < from + seeds; ++seed) {
        where = std::format("seed {}", seed);
        std::fflush(stdout);
        const pid_t child = fork();
        if (child == 0) {
            std::signal(SIGABRT, [](int) { _exit(0); });
            observe::Checker checker;
            sim::RunOptions run;
            run.onEvents = [&](const std::vector<observe::Event>& events) {
                for (const observe::Event& event : events) checker.add(event);
                const auto& broken = checker.violation();
                if (!broken) return;
                const int code = caught(
                    kLights[static_cast<std::size_t>(broken->property)],
                    broken->rule.english() + " " + broken->earlier.text.english() + " " + broken->later.text.english());
                std::fflush(stdout);
                _exit(code);
            };
            static_cast<void>(sim::simulate(sim::optionsOfSeed(seed), run));
            _exit(0);
        }
        int status = 0;
        if (child < 0 || waitpid(child, &status, 0) != child || !WIFEXITED(status)) return 2;
        if (WEXITSTATUS(status) != 0) return WEXITSTATUS(status);
    }
    return 0;
}

int transcripts(const std::string& directory) {
    std::vector<std::filesystem::path> files;
    for (const auto& entry : std::filesystem::directory_iterator(directory + "/raft"))
        if (entry.path().extension() == ".txt") files.push_back(entry.path());
    std::sort(files.begin(), files.end());
    for (const auto& file : files) {
        where = file.filename();
        std::stringstream text;
        text << std::ifstream(file).rdbuf();
        const auto parsed = conformance::parseTranscript(text.str());
        conformance::ClusterDriver driver;
        const auto difference = conformance::firstDifference(
            parsed.cases, [&driver](const conformance::Case& one) { return driver.handle(one); });
        if (difference) return caught("a transcript", *difference);
    }
    return 0;
}

}  // namespace

int main(int argc, char** argv) {
    if (argc < 4) {
        std::fprintf(stderr,
                     "mutant_run MUTANT transcripts DIRECTORY | scenarios all | core SEEDS [FROM] | cluster SEEDS | "
                     "lights SEEDS "
                     "[FROM]\n");
        return 2;
    }
    std::signal(SIGABRT, onAbort);
    base::setAuditsEnabled(false);  // an audit would abort before the check that is being tested can fail
    raft::activeMutant = static_cast<raft::Mutant>(std::atoi(argv[1]));
    const std::string kind = argv[2];
    if (kind == "transcripts") return transcripts(argv[3]);
    if (kind == "scenarios") return scenarios();
    const std::uint64_t seeds = std::strtoull(argv[3], nullptr, 10);
    const std::uint64_t from = argc > 4 ? std::strtoull(argv[4], nullptr, 10) : 1;
    if (kind == "core") return core(seeds, from);
    if (kind == "cluster") return cluster(seeds);
    if (kind == "lights") return lights(seeds, from);
    return 2;
}
