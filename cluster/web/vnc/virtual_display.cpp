// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/web/vnc/virtual_display.h"

#include "cluster/common/os/atomic_write.h"
#include "cluster/common/tls/random_text.h"
#include "cluster/control/spec/paths.h"
#include "cluster/control/supervisor/node_command.h"

#include <chrono>
#include <cmath>
#include <csignal>
#include <filesystem>
#include <future>
#include <random>

namespace raftarium::vnc {
namespace {

using namespace std::chrono_literals;

constexpr std::size_t kMaxLogBytes = 1 << 20;

// The format is that of xauth(1): an address family, then four fields that each start with a 16-bit length.
std::string authorityEntry(const std::string& displayNumber) {
    std::string entry = "\xff\xff";  // any host
    for (const std::string& field :
         {std::string(), displayNumber, std::string("MIT-MAGIC-COOKIE-1"), tls::randomBytes(16)})
        entry.append({'\0', static_cast<char>(field.size())}).append(field);
    return entry;
}

// The X server's own choice would be the lowest free number, which a desktop in another namespace may be using.
std::string randomDisplayNumber() {
    std::random_device random;
    return std::to_string(std::uniform_int_distribution(1000, 59000)(random));
}

}  // namespace

VirtualDisplay::VirtualDisplay(std::string folder) : m_folder(std::move(folder)) {}

base::Result<std::unique_ptr<VirtualDisplay>> VirtualDisplay::start(const DisplayPrograms& programs) {
    std::string folder = "/tmp/raftarium-display-XXXXXX";  // TMPDIR may be too long for a socket's path
    if (::mkdtemp(folder.data()) == nullptr) return control::ioError("cannot create a folder in /tmp", errno);
    std::unique_ptr<VirtualDisplay> display(new VirtualDisplay(folder));
    const std::string number = randomDisplayNumber();
    display->m_name = ":" + number;
    if (auto written = os::writeTextAtomically(display->authorityFile(), authorityEntry(number)); !written)
        return written.error();
    if (auto written = display->setScale(1); !written) return written.error();

    // clang-format off
    const std::vector<std::string> arguments{
        display->m_name, "-geometry", "1366x768", "-depth", "24", "-dpi", "96", "-noreset", "-s", "0",
        // The server prints its number when it is ready, and then needs no lock file.
        "-displayfd", "1", "-Log=*:stderr:0",
        // X clients use an abstract socket, so no file is left behind.
        "-auth", display->authorityFile(), "-nolisten", "tcp", "-nolisten", "unix",
        "-rfbport=-1", "-rfbunixpath=" + display->vncSocket(), "-SecurityTypes=None", "-UseBlacklist=0",
        // The page handles the pointer and the clipboard itself.
        "-nocursor", "-SendCutText=0", "-AcceptCutText=0"};
    // clang-format on
    if (const auto server = display->run(programs.xvnc, arguments, number + "\n"); !server) return server.error();
    const auto settings = display->run(programs.xsettingsd, {"-c", folder + "/settings"}, "Took ownership");
    if (!settings) return settings.error();
    display->m_settingsPid = *settings;
    return display;
}

VirtualDisplay::~VirtualDisplay() {
    std::error_code ignored;
    std::filesystem::remove_all(m_folder, ignored);
}

base::Result<pid_t> VirtualDisplay::run(const std::string& program, std::vector<std::string> arguments,
                                        const std::string& readyText) {
    const std::string log = m_folder + "/" + std::filesystem::path(program).filename().string() + ".log";
    const auto exited = std::make_shared<std::promise<void>>();
    const std::future<void> exit = exited->get_future();
    pid_t pid = 0;
    const base::Status launched =
        m_launcher.launch({.program = program,
                           .arguments = std::move(arguments),
                           .environment = {"DISPLAY=" + m_name, "XAUTHORITY=" + authorityFile(), "PATH=/usr/bin:/bin"},
                           .outputFile = log,
                           .onStarted = [&pid](pid_t started) { pid = started; },
                           .onExited = [exited](int, int) { exited->set_value(); }});
    if (!launched) return launched.error();
    const auto deadline = std::chrono::steady_clock::now() + 60s;
    while (control::readTail(log, kMaxLogBytes).find(readyText) == std::string::npos) {
        if (exit.wait_for(10ms) == std::future_status::ready || std::chrono::steady_clock::now() > deadline)
            return base::sayError(base::Errc::unavailable,
                                  {RAFTARIUM_TEXT("Browser", "{0} did not start. Its output was:\n{1}"),
                                   {program, control::readTail(log, kMaxLogBytes)}});
    }
    return pid;
}

base::Status VirtualDisplay::setScale(double scale) {
    // The unit is 1/1024 of a dot per inch. Subpixel antialiasing is off, because the browser's screen is unknown.
    const std::string settings = "Xft/DPI " + std::to_string(std::lround(scale * 96 * 1024)) + "\nXft/RGBA \"none\"\n";
    const base::Status written = os::writeTextAtomically(m_folder + "/settings", settings);
    if (written) m_launcher.signal(m_settingsPid, SIGHUP);
    return written;
}

}  // namespace raftarium::vnc
