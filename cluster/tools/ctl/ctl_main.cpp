// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// raftariumctl: etcdctl's and etcdutl's commands and formats, and commands for local clusters and files. Called by the
// name of one of those, it is that program alone.
#include "cluster/common/base/shell_word.h"
#include "cluster/common/base/text.h"
#include "cluster/common/base/typed_syntax.h"
#include "cluster/common/os/atomic_write.h"
#include "cluster/control/client/receipt.h"
#include "cluster/tools/ctl/ctl_endpoint_flags.h"
#include "cluster/tools/ctl/ctl_program.h"
#include "cluster/tools/ctl/ctl_usage.h"

#include <cstdio>
#include <cstdlib>
#include <span>

using namespace raftarium;

namespace {

// The corrected line is not printed, because it may hold a password.
void warnOfLookAlikes(std::span<char*> arguments) {
    std::string line;
    for (const std::string word : arguments)
        line += (word.find_first_of(" \"'\\") == std::string::npos ? word : base::shellQuoted(word)) + ' ';
    if (const auto correction = base::correctCommand(line))
        std::fprintf(stderr, "Warning: the command has %s, which is read as text and not as syntax.\n",
                     correction->character.english().c_str());
}

client::Receipt receiptForConsole() {
    if (std::getenv(client::kReceiptVariable) == nullptr) return {};
    ::unsetenv(client::kReceiptVariable);  // it is not meant for the programs that a command starts
    return client::Receipt::awaited([] { std::fputc(client::kReceiptByte, stderr); });
}

}  // namespace

int main(int argc, char** argv) {
    const tools::Program program = tools::programFromPath(argc > 0 ? argv[0] : "");
    CLI::App app("", tools::nameOf(program));
    app.set_help_flag("-h,--help", RAFTARIUM_TEXT("Commands", "Print this help message and exit").source);
    tools::Commands commands(app, program);
    const tools::Typed typed = tools::typedWords(argc, argv);
    if (argc > 1) warnOfLookAlikes({argv + 1, argv + argc});
    tools::addProgramFor(commands, typed);
    if (const int code = tools::parse(commands, typed); code >= 0) return code;
    os::deletePartialFileOnSignals();
    const client::Receipt::Scope scope(receiptForConsole());
    base::Status done = tools::checkEndpointFlags(commands);
    if (done) done = commands.run();
    if (done) return 0;
    if (!done.error().text.empty()) std::fprintf(stderr, "Error: %s\n", done.error().text.c_str());
    if (client::wantsUser(done.error()))
        std::fputs("Authentication is enabled on this cluster: sign in with --user NAME.\n", stderr);
    return tools::exitCode(done.error(), program);
}
