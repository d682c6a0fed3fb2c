// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/tools/ctl/ctl_page_pictures.h"

#include "cluster/control/fd.h"
#include "cluster/control/supervisor/node_command.h"

#include <cerrno>
#include <cstdio>
#include <cstring>
#include <fstream>
#include <spawn.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>
#include <vector>

namespace raftarium::tools {
namespace {

std::string descriptorPath(const control::Fd& fd) { return "/proc/self/fd/" + std::to_string(fd.get()); }

base::Status runToCompletion(std::vector<std::string> arguments, const control::Fd& input, const control::Fd& output) {
    std::vector<char*> pointers;
    for (std::string& argument : arguments) pointers.push_back(argument.data());
    pointers.push_back(nullptr);
    posix_spawn_file_actions_t actions;
    ::posix_spawn_file_actions_init(&actions);
    ::posix_spawn_file_actions_adddup2(&actions, input.get(), STDIN_FILENO);
    ::posix_spawn_file_actions_adddup2(&actions, output.get(), STDOUT_FILENO);
    pid_t pid = 0;
    const int error = ::posix_spawn(&pid, pointers.front(), &actions, nullptr, pointers.data(), environ);
    ::posix_spawn_file_actions_destroy(&actions);
    if (error != 0)
        return base::Error{base::Errc::ioError, "cannot run " + arguments.front() + ": " + std::strerror(error)};
    int status = 0;
    while (::waitpid(pid, &status, 0) < 0 && errno == EINTR) {
    }
    if (status != 0) return base::Error{base::Errc::aborted, arguments.front() + " failed"};
    return {};
}

// The recording is passed in memory, so that its values never reach a temporary file.
base::Result<std::string> sectionsDrawnByApp(const page::PageContent& content) {
    const auto node = control::findNodeProgram({});
    if (!node) return base::Error{base::Errc::notFound, "the raftarium app is not installed next to raftariumctl"};
    const std::string app = node->substr(0, node->rfind('/') + 1) + "raftarium";
    const control::Fd input(::memfd_create("recording", MFD_CLOEXEC)), output(::memfd_create("html", MFD_CLOEXEC));
    if (!input || !output ||
        !(std::ofstream(descriptorPath(input), std::ios::binary) << content.recording << std::flush))
        return base::Error{base::Errc::ioError, std::string("cannot copy the recording: ") + std::strerror(errno)};
    const base::Status ran = runToCompletion({app, std::string(page::kDrawPageArgument), content.language,
                                              std::to_string(content.beginNs), content.hasValues ? "1" : "0"},
                                             input, output);
    if (!ran) return ran.error();
    return control::readTail(descriptorPath(output), page::kMaxPageBytes);
}

}  // namespace

std::string drawSectionsWithApp(const page::PageContent& content) {
    const auto sections = sectionsDrawnByApp(content);
    if (sections) return *sections;
    std::fprintf(stderr, "warning: without JavaScript, the page will show captions but no pictures: %s\n",
                 sections.error().text.c_str());
    return {};
}

}  // namespace raftarium::tools
