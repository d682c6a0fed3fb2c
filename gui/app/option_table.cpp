// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/app/option_table.h"

#include <QtGlobal>

namespace raftarium::gui {

namespace {

constexpr KnownOption kOptions[] = {
    {"help", QT_TRANSLATE_NOOP("Options", "Print this help and exit."), nullptr},
    {"version", QT_TRANSLATE_NOOP("Options", "Print the version and exit."), nullptr},
    {"yes", QT_TRANSLATE_NOOP("Options", "For --join: agree beforehand, and do not ask."), nullptr},
    {"redact-values", QT_TRANSLATE_NOOP("Options", "--record leaves out the values of keys."), nullptr},
    {"inspect", QT_TRANSLATE_NOOP("Options", "The inspector has most of the window."), nullptr},
    {"tls", QT_TRANSLATE_NOOP("Options", "Clients of a new cluster use TLS."), nullptr},
    {"client-cert-auth", QT_TRANSLATE_NOOP("Options", "They also need a certificate of the cluster's CA."), nullptr},
    {"open", QT_TRANSLATE_NOOP("Options", "Open the cluster of this name. If there is none, it is made."), "name"},
    {"nodes", QT_TRANSLATE_NOOP("Options", "Number of nodes of a new cluster, 1 to 9 (5)."), "count"},
    {"pace", QT_TRANSLATE_NOOP("Options", "Pace of a new cluster: classroom, paper or etcd."), "pace"},
    {"replay", QT_TRANSLATE_NOOP("Options", "Show a recording."), "file"},
    {"join",
     QT_TRANSLATE_NOOP(
         "Options",
         "Look at a running etcd cluster from inside: a learner is added to it, and leaves when the window "
         "closes. The URL is that of a member for its clients."),
     "url"},
    {"cacert", QT_TRANSLATE_NOOP("Options", "For --join: the CA of the members' certificates."), "file"},
    {"cert", QT_TRANSLATE_NOOP("Options", "For --join: the certificate of a client, if they want one."), "file"},
    {"key", QT_TRANSLATE_NOOP("Options", "For --join: its key."), "file"},
    {"user",
     QT_TRANSLATE_NOOP("Options",
                       "For --join: who adds the learner, if the cluster checks its users: root:PASSWORD. Without a "
                       "colon the password is taken from ETCDCTL_PASSWORD."),
     "name"},
    {"peer-url", QT_TRANSLATE_NOOP("Options", "For --join: the address by which the members reach this machine."),
     "url"},
    {"peer-cacert",
     QT_TRANSLATE_NOOP("Options", "For --join: the CA of the members among themselves (that of --cacert)."), "file"},
    {"peer-cert", QT_TRANSLATE_NOOP("Options", "For --join: a certificate of a member (that of --cert)."), "file"},
    {"peer-key", QT_TRANSLATE_NOOP("Options", "For --join: its key."), "file"},
    {"lesson", QT_TRANSLATE_NOOP("Options", "Begin a lesson: its name, its number, or a file."), "lesson"},
    {"step", QT_TRANSLATE_NOOP("Options", "The step of the lesson to begin at (1)."), "number"},
    {"schedule",
     QT_TRANSLATE_NOOP("Options",
                       "Break Raft: play a schedule on processes that lack a rule. Its name, or a file (raftariumctl "
                       "schedule list)."),
     "schedule"},
    {"wal",
     QT_TRANSLATE_NOOP("Options", "Show the write-ahead log in a folder, of ours or etcd's; no cluster is opened."),
     "folder"},
    {"record", QT_TRANSLATE_NOOP("Options", "Record this session into a file."), "file"},
    {"theme", QT_TRANSLATE_NOOP("Options", "The theme: night or projector."), "theme"},
    {"language", QT_TRANSLATE_NOOP("Options", "The language: en or zh_CN."), "language"},
    {"size", QT_TRANSLATE_NOOP("Options", "Size of the window in pixels, such as 1600x1000."), "WxH"},
    {"scale", QT_TRANSLATE_NOOP("Options", "Size of text and controls, 0.7 to 2 (1)."), "factor"},
    {"view", QT_TRANSLATE_NOOP("Options", "The picture to show: ring, logs or space-time."), "picture"},
    {"tab",
     QT_TRANSLATE_NOOP("Options",
                       "The tab to open: node, log, keys, watches, leases, wal, storage, members, security, console or "
                       "rules. Two with a comma between stand side by side."),
     "tab"},
    {"select", QT_TRANSLATE_NOOP("Options", "The node to select."), "node"},
    {"seek", QT_TRANSLATE_NOOP("Options", "Where to stand in time, paused: seconds after the beginning."), "seconds"},
    {"screenshot",
     QT_TRANSLATE_NOOP("Options", "Save a picture of the window, print the state that it shows as JSON, and exit."),
     "file"},
    {"film",
     QT_TRANSLATE_NOOP("Options",
                       "Save a stretch of time as a moving picture (.webp), a film (.mp4, .webm; needs ffmpeg) or a "
                       "folder of pictures, and exit."),
     "file"},
    {"film-seconds", QT_TRANSLATE_NOOP("Options", "How much of the cluster's time the film shows (5)."), "seconds"},
    {"film-speed", QT_TRANSLATE_NOOP("Options", "How fast it shows that, 0.001 to 1 (1)."), "factor"},
    {"frame-stats", QT_TRANSLATE_NOOP("Options", "Measure what a frame costs, and write it to a file at the end."),
     "file"},
    {"at",
     QT_TRANSLATE_NOOP("Options", "When to take the picture: seconds after the cluster opened (10; with --seek 1)."),
     "seconds"},
};

}  // namespace

std::span<const KnownOption> knownOptions() { return kOptions; }

}  // namespace raftarium::gui
