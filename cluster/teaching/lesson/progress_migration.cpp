// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/lesson/progress_migration.h"

#include <absl/strings/str_split.h>

#include <array>
#include <utility>

namespace raftarium::lesson {
namespace {

// This table describes files that students have saved, so it never changes, except for `successor`.
constexpr auto kFirstEdition = std::to_array<EarlierLesson>({
    {"by-hand", "by-hand",
     "- 6205d5 23bbf2 eb15cd 5e3e30?f9a4e1 28c105 bfc3ad 847de9?fba48d a3e8a5?61cfe5 0140f4?cd32d6 "
     "f49ab7?82b978"},
    {"compaction", "compaction",
     "- 7a359e 0664d8 645dba d0d7e3 5e1b77 537c6d?4dd711 92d1b1?ceeff4 - db67ff ccd52b?b17588 1d3b1f?5582d6 "
     "16d94c?58fe2b"},
    {"damaged-copy", "damaged-copy",
     "- 7e2022 1180b4 344378?ae71e4 a812ec 7c4d0c?3260c1 92eb22 92eb22 4b340a?94e597 f10eee?95c3c4 "
     "c76c56?a51ed6"},
    {"disaster", "disaster",
     "- 8ca27a ddc202?83fb79 af1a76 b3c552?578e9d 9a18d9 0c5abe 158715 9c4a6b?d94c7e fc1b06?a1546b "
     "32329f?cd837f"},
    {"election", "election",
     "4968cd 33a54c?53987b a20fd0 adfe92?71eca3 0cbeca 0331dc?62907f 711f08?782d64 3d3f7f?91111d"},
    {"figure-8", "figure-8",
     "- bb2d74 13d5d4?0739f8 baa094?430d88 4cb154?74cf40 8f0bf4 c9ff79?09e0fc 16a8b3?900c33 fe268b?2978fb"},
    {"figure-8-broken", "figure-8-broken",
     "74584c eca96e 6f6be9 28653e?a2e748 711f02 3948ac?09bcbe a291dd?b373a4 26ded3?387775 09dfc0?109840"},
    {"find-a-key", "find-a-key",
     "- 9d880b 146585 39af5c?194c23 639ac5?34b519 d5e3fc 7c7615 6c429d?e5734b 532b77?9824b9 080cc5?3e44b6"},
    {"follower-returns", "follower-returns",
     "- 703049 34a207?f1e5fa bd8fa3?f7ec06 45c305 - 64bc1a?e97e1d 96fe52?1db3e1 4a6c56?949cb9"},
    {"guarantees", "guarantees",
     "2a2cc2 7ede75?9d8ebd - 217b8a?034364 b14fc0 318f27?5c0584 86d4f0 3cf529 bf351c?f2a489 86882f?8e3b31 "
     "d15df4?3d28b8"},
    {"https", "https", "- 6af28a c12c39 e8e88d?9f8594 3892e7?b5c15d 50308a 34428c?99f2c0 f8efa3?7cd8bf 5a785e?5a53eb"},
    {"last-survivor", "disaster",
     "- b3c552 b3c552 9a18d9?19bec8 806f10?7c459d 158715 32329f?301415 9c4a6b?31418c fc1b06?8045fc"},
    {"leader-dies", "leader-dies",
     "- 6e9bb3 8166e1?256649 81cc6d 953cb5?3b87b2 48fe74 77c65c?a6c39f 0f8b0e?1d40db c5d8da?a3d82b"},
    {"learner", "learner",
     "- 46f0ce 180b69?d7b7da 88c360 82ab2e 7d0f28?1487e6 7d0f28 ca7857?6a1745 57f5d8?732f91 6e39dc?9b9ff2"},
    {"leases", "leases",
     "- 5b08cc 9965c7 a54c17?91b46f 4cda78 8ba157?1956c7 cfbfdf 3d6333?0f4446 33bb71?9f2529 631fef?78ba3e"},
    {"lost-write", "lost-write",
     "d70997 a17891 5f6c9d?4e1d4b e37009 4c142a?e2bdbf 22c68a?8b5997 176e13?8ed252 9fd3fe?622d26"},
    {"old-term", "figure-8",
     "- bb2d74 13d5d4 13d5d4 4cb154?f67500 73aca2?67a718 baa094?531ace 73aca2 c9ff79?1908b4 16a8b3?be1d8c "
     "fe268b?03d528"},
    {"one-at-a-time", "learner",
     "- 46f0ce 180b69?c95211 acd1f7?496330 acd1f7 7d0f28 6e39dc?a58776 ca7857?f9bc58 6e39dc?916308"},
    {"one-minute", "election",
     "4968cd 33a54c 33a54c?1832b2 33a54c?a1e403 a20fd0 adfe92 0331dc?80542e 711f08?d84d69 3d3f7f?c2041e"},
    {"opener", "opener",
     "- 05ee65 a852e6 4f092e 64f18d 0c3c0a 918bbb 3653c3 cc8adc 0adda9 200d0d 628c7e 792f19 318189 cfe2bd"},
    {"partition", "partition",
     "- 4a0c15?a114f1 fa1e7e 4ef59a?db3c39 928676 7bead2 ddc7f5 599618?8f7208 - b72dd0 - 9f31a4?e90886 "
     "589882?c5d1db 1f6211?05c5a2"},
    {"quota", "quota",
     "- adbce4 0590d5?1f32a7 c871ba - 310f33 9140a2?90dcd6 ec95f0 167ae0?458f09 b604c9?e5f167 4b5d17?09cbb5"},
    {"read-from-yesterday", "read-from-yesterday",
     "70a894 2f5d1d c402f3?63f042 57e89c 12deb0?c8de7b ded72e?6ca268 8b9391?45f98b 6623f5?e595aa"},
    {"reads", "reads",
     "- - 0a08f1 - f369c5 3e0e3f?86f9d3 168a44?b74eb3 7942d8 7942d8 a5ece8 af1b41?05a413 d5c18a?3ff2d4 "
     "4c7426?efad16"},
    {"real-etcd", "real-etcd",
     "- f5edf6 d79ef0 2e4229?72c03d 41092c 961dfe?2d750e 4056bc?603347 281ed2?31e648 0dc263?d4d98a"},
    {"repeated-write", "transactions",
     "- fad9b6 fad9b6 80c63a?1d2485 ca3a2b?076277 c265ba?2f4e66 c265ba 129eb9?509122 129eb9?c2dd0e "
     "20ce47?fb4c0a"},
    {"replication", "replication",
     "c76e49 e1e2f8 66d09a b217e6?bbe03d de6d6a 47f3c8?dc7199 0f654a 7fddb8?f9fc68 5102b9?792f58 36ad01?87008c"},
    {"revisions", "revisions",
     "- dc83cf 9e4b73?0a1e4c 9663c3?9e862e 7fcb1f?d0e7b8 1c220c 9a7923 b6feb1?e63ee1 e2ac04?ab5367 "
     "e81761?635f8d"},
    {"slow-disk", "slow-disk",
     "0aa85f 2d9e9d?7207a1 cbdc74?c154ba - 036372 c21e34 be2240?2c0fec ca9247?69aa55 eae7a7?a04e78"},
    {"snapshot", "snapshot",
     "- 9b2f2d 581c76 d147c1?87998d 1913b0 5e079b ca4f93?5708d0 123005 4bae6d 647207 2301ba?33d16e "
     "b026e1?d7e512 36ab04?9b2fb1"},
    {"split-vote", "split-vote",
     "69c03d 35263f - 520e5f a6dca8?2a4331 fe9c9b?9706ff f663c8 - 97272d?d84879 4a7d74?dfba7e ab8a5d?a4597e"},
    {"three-deaths", "follower-returns",
     "- 45c305?9bb600 45c305?419f35 45c305 45c305 45c305 64bc1a?549875 96fe52?b4ca84 4a6c56?c5cacd"},
    {"transactions", "transactions",
     "- 521c4b bdcedc?0ac2b5 7e6106 29266c?09dbfc d8a3dc 6b612e febc31 1e786b?0300ac 1e786b?a6c675 "
     "129eb9?4512ed"},
    {"transfer", "transfer",
     "- e585e4 0f4409?6ff0b2 95f96f c1f677?f7bf61 933aba b05666?e9b520 fbe942?a21d35 67f169?a47676"},
    {"two-leaders", "two-leaders",
     "5d0a9c 2dc69f c620cd?0a8175 0cb1fe 19a944?a8844e 7ffb47?07b600 e76ed1?de9a44 b05422?2ae3bf"},
    {"users", "users",
     "- 48c2e0 842577 e537db?25716c 4dd83d 544ba4?6f6a2b 38b352 e93d98 a22cef?fdf7c0 d4cc26?86330e "
     "b0557d?530fa9"},
    {"watch", "watch",
     "- f35d0c 3ce11f 992ec5?af845f 46ef93 19d312 900686 08695d 2dd907 9aba93?fadd34 cb6bbd 1b5cfc?40675c - "
     "5cf6f9 - 731331 2fe58f?13326c bd20f3?23e960 c5eeda?b53dc9"},
    {"why-agree", "why-agree",
     "- 82dd14 8fdbc7?072733 753354 753354 329763 2fabef?d7240b b5f17e b5f17e 5c08fd?75db3e ba8dcf "
     "c237e3?a72e89 222c2e?52ada7 77ad0f?ac59e4"},
    {"write-ahead-log", "write-ahead-log",
     "- f78e31 90a4ea 1ce7be 6373b6 f3ea9f eb25ed 9c1075?ee1e57 b065e6 0f7e6c f76b50 996135 070cd0 "
     "597c3a?04b904 e2c4f5 c88469 635cc1 30e968?752446 27c959?d82e99 9536dd?ce26b0"},
});

Progress withFingerprints(Progress progress, const EarlierLesson& earlier) {
    progress.steps.emplace();
    auto mark = progress.marks.begin();
    for (const auto& word : absl::StrSplit(std::string(earlier.steps), ' ')) {
        const std::pair<std::string, std::string> parts = absl::StrSplit(word, '?');
        if (std::ssize(*progress.steps) < progress.step)
            progress.steps->push_back(parts.first == "-" ? "" : parts.first);
        if (!parts.second.empty() && mark != progress.marks.end()) (mark++)->question = parts.second;
    }
    return progress;
}

// Nothing is known about an earlier version of a user's file, so the present one is used.
Progress withFingerprints(Progress progress, const Lesson& lesson) {
    progress.steps = progressAt(lesson, {.step = progress.step, .answers = {}}).steps;
    auto mark = progress.marks.begin();
    for (const Step& step : lesson.steps)
        if (!step.ask.empty() && mark != progress.marks.end()) (mark++)->question = questionFingerprint(step);
    return progress;
}

}  // namespace

std::span<const EarlierLesson> firstEdition() { return kFirstEdition; }

std::vector<Progress> migrateProgress(const Lesson& lesson, const std::function<Progress(const std::string&)>& saved) {
    const Progress own = saved(lesson.name);
    if (own.steps) return {own};
    std::vector<Progress> migrated{withFingerprints(own, lesson)};
    for (const EarlierLesson& earlier : kFirstEdition) {
        if (!lesson.builtIn || earlier.successor != lesson.name) continue;
        if (earlier.name == lesson.name)
            migrated.front() = withFingerprints(own, earlier);
        else
            migrated.push_back(withFingerprints(saved(std::string(earlier.name)), earlier));
    }
    return migrated;
}

}  // namespace raftarium::lesson
