// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/app/startup/option_table.h"

#include "cluster/observe/view_names.h"

#include <QtGlobal>

namespace raftarium::gui {

namespace {

constexpr KnownOption kOptions[] = {
    {"help", QT_TRANSLATE_NOOP("Options", "Print this help and exit."), nullptr},
    {"version", QT_TRANSLATE_NOOP("Options", "Print the version and exit."), nullptr},
    {"yes", QT_TRANSLATE_NOOP("Options", "Skip the confirmation prompt (with --join)."), nullptr},
    {"redact-values", QT_TRANSLATE_NOOP("Options", "Omit values from the file written by --record."), nullptr},
    {"lessons", QT_TRANSLATE_NOOP("Options", "Open the lesson browser."), nullptr},
    {"inspect", QT_TRANSLATE_NOOP("Options", "Expand the inspector to fill most of the window."), nullptr},
    {"tls", QT_TRANSLATE_NOOP("Options", "Use TLS for client connections to a new cluster."), nullptr},
    {"client-cert-auth",
     QT_TRANSLATE_NOOP("Options", "Like --tls, but also require a client certificate signed by the cluster's CA."),
     nullptr},
    {"browser",
     QT_TRANSLATE_NOOP("Options",
                       "Show the app in a browser tab instead of a window, and print the address to open. No display "
                       "is needed."),
     nullptr},
    {"port", QT_TRANSLATE_NOOP("Options", "Port for --browser (default 6080, or a free port if that is in use)."),
     "port"},
    {"listen",
     QT_TRANSLATE_NOOP("Options",
                       "IP address that --browser listens on (default 127.0.0.1). There is no TLS, so prefer an SSH "
                       "tunnel."),
     "address"},
    {"shared-folder",
     QT_TRANSLATE_NOOP("Options", "Folder where --browser opens and saves files (default ~/Raftarium)."), "folder"},
    {"open", QT_TRANSLATE_NOOP("Options", "Open the cluster with this name, creating it if needed."), "name"},
    {"nodes", QT_TRANSLATE_NOOP("Options", "Number of nodes in a new cluster, from 1 to 9 (default 5)."), "count"},
    {"pace", QT_TRANSLATE_NOOP("Options", "Timing preset for a new cluster: classroom, paper or etcd."), "pace"},
    {"engine",
     QT_TRANSLATE_NOOP("Options", "Program that the nodes of a new cluster or a lesson run: raftarium or etcd."),
     "engine"},
    {"etcd-program",
     QT_TRANSLATE_NOOP("Options",
                       "Path of the etcd program to run (implies --engine etcd; default: etcd on the PATH)."),
     "file"},
    {"replay", QT_TRANSLATE_NOOP("Options", "Replay a recording."), "file"},
    {"connect",
     QT_TRANSLATE_NOOP("Options",
                       "Connect to a running etcd cluster as a read-only client. Separate several client URLs with "
                       "commas."),
     "url"},
    {"prefix", QT_TRANSLATE_NOOP("Options", "Read only the keys with this prefix (with --connect)."), "key"},
    {"join",
     QT_TRANSLATE_NOOP("Options",
                       "Join a running etcd cluster as a learner, using a member's client URL. The learner is removed "
                       "when the window closes."),
     "url"},
    {"cacert",
     QT_TRANSLATE_NOOP("Options", "CA certificate for verifying the members' certificates (with --connect or --join)."),
     "file"},
    {"cert",
     QT_TRANSLATE_NOOP("Options", "Client certificate, if the cluster requires one (with --connect or --join)."),
     "file"},
    {"key", QT_TRANSLATE_NOOP("Options", "Private key for the client certificate (with --connect or --join)."), "file"},
    {"user",
     QT_TRANSLATE_NOOP("Options",
                       "User, as NAME or NAME:PASSWORD, if authentication is enabled (with --connect or --join). "
                       "Without a password, ETCDCTL_PASSWORD is used, or --connect asks for one."),
     "name"},
    {"password", QT_TRANSLATE_NOOP("Options", "Password for --user."), "password"},
    {"peer-url", QT_TRANSLATE_NOOP("Options", "Address that the members use to reach this machine (with --join)."),
     "url"},
    {"peer-cacert",
     QT_TRANSLATE_NOOP("Options", "CA certificate for peer connections (with --join; default: same as --cacert)."),
     "file"},
    {"peer-cert",
     QT_TRANSLATE_NOOP("Options", "Certificate for peer connections (with --join; default: same as --cert)."), "file"},
    {"peer-key", QT_TRANSLATE_NOOP("Options", "Private key for the peer certificate (with --join)."), "file"},
    {"lesson", QT_TRANSLATE_NOOP("Options", "Start the lesson with this name, or load a lesson from a file."),
     "lesson"},
    {"step",
     QT_TRANSLATE_NOOP("Options", "Start the lesson at this step of its file, including setup steps (default 1)."),
     "number"},
    {"share-url",
     QT_TRANSLATE_NOOP(
         "Options", "Address of your tunnel or HTTPS proxy for a live class. Sharing then listens only on loopback."),
     "url"},
    {"share-port", QT_TRANSLATE_NOOP("Options", "Port for a live class (default 8379)."), "port"},
    {"schedule",
     QT_TRANSLATE_NOOP("Options",
                       "Play a schedule as a lesson, with one Raft rule disabled. Specify a schedule name "
                       "or file (see raftariumctl schedule list)."),
     "schedule"},
    {"exercise",
     QT_TRANSLATE_NOOP(
         "Options",
         "Start the exercise or puzzle with this name, or load one from a file. With --submissions, grade "
         "against this exercise."),
     "exercise"},
    {"student", QT_TRANSLATE_NOOP("Options", "Your name, student ID or email address, for exercise submissions."),
     "name"},
    {"submissions", QT_TRANSLATE_NOOP("Options", "Grade the submissions in this folder or zip archive."), "path"},
    {"wal",
     QT_TRANSLATE_NOOP(
         "Options", "Inspect the Raftarium or etcd write-ahead log stored in this folder, without opening a cluster."),
     "folder"},
    {"offline",
     QT_TRANSLATE_NOOP("Options",
                       "Open a data directory or snapshot file without starting or changing anything. For a "
                       "post-mortem, repeat the option or name the parent folder."),
     "path"},
    {"workspace", QT_TRANSLATE_NOOP("Options", "Workspace to show: cluster, keys or wal."), "workspace"},
    {"record", QT_TRANSLATE_NOOP("Options", "Record this session to a file."), "file"},
    {"theme", QT_TRANSLATE_NOOP("Options", "Theme: night or projector."), "theme"},
    {"language", QT_TRANSLATE_NOOP("Options", "Language: en or zh_CN."), "language"},
    {"size", QT_TRANSLATE_NOOP("Options", "Window size in pixels, such as 1600x1000."), "WxH"},
    {"scale", QT_TRANSLATE_NOOP("Options", "Scale factor for text and controls, from 0.7 to 2 (default 1)."), "factor"},
    {"view", QT_TRANSLATE_NOOP("Options", "View to show: %1."), "view", observe::kViewNames},
    {"tab",
     QT_TRANSLATE_NOOP("Options",
                       "Tab to open: node, log, keys, watches, leases, wal, storage, members, security, console or "
                       "rules. To show two tabs side by side, separate their names with a comma."),
     "tab"},
    {"select", QT_TRANSLATE_NOOP("Options", "Node to select."), "node"},
    {"seek", QT_TRANSLATE_NOOP("Options", "Start with playback paused this many seconds from the beginning."),
     "seconds"},
    {"screenshot", QT_TRANSLATE_NOOP("Options", "Save a screenshot, print the displayed state as JSON, and exit."),
     "file"},
    {"film",
     QT_TRANSLATE_NOOP("Options",
                       "Export an animation (.webp), a video (.mp4 or .webm) or a folder of images, then exit. Video "
                       "export requires ffmpeg."),
     "file"},
    {"film-seconds", QT_TRANSLATE_NOOP("Options", "Duration of the video, in seconds of cluster time (default 5)."),
     "seconds"},
    {"film-speed", QT_TRANSLATE_NOOP("Options", "Playback speed of the video, from 0.001 to 1 (default 1)."), "factor"},
    {"frame-stats", QT_TRANSLATE_NOOP("Options", "Measure frame times and write them to a file on exit."), "file"},
    {"at",
     QT_TRANSLATE_NOOP(
         "Options",
         "Seconds to wait after the cluster opens before taking the screenshot (default 10, or 1 with --seek)."),
     "seconds"},
};

}  // namespace

std::string KnownOption::withChoices(std::string help) const {
    const std::size_t place = help.find("%1");
    if (place == std::string::npos) return help;
    std::string list;
    for (const std::string_view choice : choices) list.append(list.empty() ? "" : ", ").append(choice);
    return help.replace(place, 2, list);
}

std::span<const KnownOption> knownOptions() { return kOptions; }

}  // namespace raftarium::gui
