// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file implements "raftariumctl trace page", which exports a recording as HTML, and "trace lesson", which records
// a lesson.
#include "cluster/tools/ctl/ctl_webpage.h"

#include "cluster/common/archive/file_use.h"
#include "cluster/common/os/atomic_write.h"
#include "cluster/teaching/lesson/headless_run.h"
#include "cluster/teaching/lesson/library.h"
#include "cluster/tools/ctl/ctl_page_pictures.h"
#include "cluster/tools/ctl/ctl_text.h"
#include "cluster/web/page/page.h"

#include <cerrno>
#include <charconv>
#include <cstring>
#include <filesystem>
#include <fstream>

namespace raftarium::tools {
namespace {

struct PageArguments {
    std::string recording, output, from, to, lesson;
    std::string language{base::kEnglish};
    bool values = false, redactValues = false;
};

// Parses "90s", "1m30s", "90" or "1:30.5".
std::optional<observe::TimeNs> timeOf(const std::string& text) {
    if (text.find(':') == std::string::npos) {
        const auto whole = parseDuration(text);
        return whole ? whole : parseDuration(text + "s");
    }
    observe::TimeNs seconds = 0;
    const std::vector<std::string> parts = split(text, ':');
    if (parts.size() > 3) return std::nullopt;
    for (std::size_t i = 0; i + 1 < parts.size(); ++i) {
        int number = 0;
        const char* const end = parts[i].data() + parts[i].size();
        const auto [after, failed] = std::from_chars(parts[i].data(), end, number);
        if (failed != std::errc() || after != end || number < 0) return std::nullopt;
        seconds = (seconds + number) * 60;
    }
    const auto rest = parseDuration(parts.back() + "s");
    return rest ? std::optional(seconds * 1'000'000'000 + *rest) : std::nullopt;
}

base::Status makePage(const PageArguments& arguments) {
    page::PageOptions options;
    options.lesson = arguments.lesson;
    options.language = arguments.language;
    options.drawSections = drawSectionsWithApp;
    if (arguments.values || arguments.redactValues) options.values = arguments.values;
    for (const auto& [name, text, time] :
         {std::tuple("--from", arguments.from, &options.fromNs), std::tuple("--to", arguments.to, &options.toNs)}) {
        if (text.empty()) continue;
        const auto parsed = timeOf(text);
        if (!parsed || *parsed < 0)
            return usage(std::string(name) + " " + text +
                         ": must be a time from the start of the recording, such as 90s or 1:30");
        *time = *parsed;
    }
    if (options.toNs > 0 && options.toNs <= options.fromNs)
        return usage("--to " + arguments.to + " must be later than --from " + arguments.from);
    if (auto checked = archive::checkFileKind(arguments.recording, archive::FileUse::recording); !checked)
        return checked;
    const auto page = page::pageOfFile(arguments.recording, options);
    if (!page) return page.error();
    if (arguments.output == "-") return print(*page);
    std::string output = arguments.output;
    if (output.empty()) output = std::filesystem::path(arguments.recording).replace_extension(".html").string();
    if (auto checked = archive::checkReplaceable(output, archive::FileKind::html); !checked) return checked;
    if (auto saved = os::writeTextAtomically(output, *page); !saved) return saved;
    return print("wrote " + output + ", " + std::to_string((page->size() + 1023) / 1024) +
                 " KiB; open it in any browser\n");
}

struct TraceLessonArguments {
    std::string lesson, file, nodeProgram;
};

base::Status traceLesson(const TraceLessonArguments& arguments) {
    const auto found = lesson::findLesson(arguments.lesson);
    if (!found) return found.error();
    if (auto checked = archive::checkReplaceable(arguments.file, archive::FileKind::recording); !checked)
        return checked;
    lesson::HeadlessOptions options;
    options.nodeProgram = arguments.nodeProgram;
    options.recording = arguments.file;
    if (const auto marks = lesson::runHeadless(*found, options); !marks) return marks.error();
    return print("recorded " + found->name + " to " + arguments.file + "\n");
}

void addTraceLessonCommand(Commands& commands, CLI::App* trace) {
    auto* command = trace->add_subcommand("lesson", "Runs a lesson unattended and saves a recording with captions");
    auto arguments = std::make_shared<TraceLessonArguments>();
    command->add_option("lesson", arguments->lesson, "Lesson to run, specified by name or file path")->required();
    command->add_option("file", arguments->file, "File to write")->required();
    command->add_option("--node-program", arguments->nodeProgram,
                        "Path to raftarium-node (by default, it is expected in the same directory as raftariumctl)");
    commands.onRun(command, [arguments] { return traceLesson(*arguments); });
}

}  // namespace

void addPageCommand(Commands& commands, CLI::App* trace) {
    auto* command = trace->add_subcommand("page", "Exports a recording as an HTML page that plays in any browser");
    auto arguments = std::make_shared<PageArguments>();
    command->add_option("file", arguments->recording, "Recording to export")->required();
    command->add_option("-o,--output", arguments->output,
                        "HTML file to write, or - for standard output (default: a file next to the recording)");
    command->add_option("--from", arguments->from, "Start time within the recording, such as 90s or 1:30");
    command->add_option("--to", arguments->to, "End time within the recording");
    command->add_option("--lesson", arguments->lesson, "Export only the part of the recording that covers this lesson");
    command
        ->add_option("--language", arguments->language,
                     "Language of the page where scripts do not run: en (default) or zh_CN")
        ->check(CLI::IsMember({std::string(base::kEnglish), std::string(base::kChinese)}));
    auto* values =
        command->add_flag("--values", arguments->values,
                          "Include all values (by default, only the values written by a lesson are included)");
    command->add_flag("--redact-values", arguments->redactValues, "Omit all values")->excludes(values);
    commands.onRun(command, [arguments] { return makePage(*arguments); });
    addTraceLessonCommand(commands, trace);
}

}  // namespace raftarium::tools
