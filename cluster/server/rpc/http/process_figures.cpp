// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/http/process_figures.h"

#include "cluster/common/os/process_stat.h"

#include <ctime>
#include <dirent.h>
#include <fstream>
#include <sstream>
#include <string>
#include <sys/resource.h>
#include <unistd.h>

namespace raftarium::rpc {
namespace {

std::string readFile(const char* path) {
    std::ifstream file(path, std::ios::binary);
    std::ostringstream text;
    text << file.rdbuf();
    return text.str();
}

std::uint64_t countOpenFiles() {
    DIR* directory = opendir("/proc/self/fd");
    if (directory == nullptr) return 0;
    std::uint64_t count = 0;
    while (const dirent* entry = readdir(directory)) {
        if (entry->d_name[0] != '.') ++count;
    }
    closedir(directory);
    return count > 0 ? count - 1 : 0;  // without the one that lists them
}

std::uint64_t limitOf(__rlimit_resource resource) {
    rlimit limit = {};
    return getrlimit(resource, &limit) == 0 ? limit.rlim_cur : 0;
}

double unixSecondsOfBoot() {
    std::istringstream lines(readFile("/proc/stat"));
    for (std::string word; lines >> word;) {
        double seconds = 0;
        if (word == "btime" && lines >> seconds) return seconds;
    }
    return 0;
}

}  // namespace

std::uint64_t openFilesMax() { return limitOf(RLIMIT_NOFILE); }

ProcessFigures readProcessFigures() {
    ProcessFigures out;
    timespec used = {};
    if (clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &used) == 0)
        out.cpuSeconds = static_cast<double>(used.tv_sec) + static_cast<double>(used.tv_nsec) * 1e-9;

    if (const auto process = os::readOwnProcessStat()) {
        out.virtualBytes = process->virtualBytes;
        out.residentBytes = process->residentPages * static_cast<std::uint64_t>(sysconf(_SC_PAGESIZE));
        out.startUnixSeconds =
            unixSecondsOfBoot() + static_cast<double>(process->startTicks) / static_cast<double>(sysconf(_SC_CLK_TCK));
    }
    out.virtualBytesMax = limitOf(RLIMIT_AS);
    out.openFiles = countOpenFiles();
    out.openFilesMax = openFilesMax();
    return out;
}

std::vector<std::string> readCommandLine() {
    std::vector<std::string> out;
    std::istringstream words(readFile("/proc/self/cmdline"));
    for (std::string word; std::getline(words, word, '\0');) out.push_back(word);
    return out;
}

}  // namespace raftarium::rpc
