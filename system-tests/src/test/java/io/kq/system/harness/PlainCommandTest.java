package io.kq.system.harness;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlainCommandTest {

    @Test
    void separatesTheInputFromTheArguments() {
        assertThat(PlainCommand.parse("seq 3 | kq produce --topic $t"))
                .contains(new PlainCommand("seq 3", "produce --topic $t"));
        assertThat(PlainCommand.parse("kq consume --topic t --until-end"))
                .contains(new PlainCommand("", "consume --topic t --until-end"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "kq consume --topic t",
                "kq topics --list | wc -l",
                "kq topics --list > /dev/full",
                "kq topics --list && kq groups --list",
                "kq produce --topic t < LICENSE",
                "kq cluster backup kq.backup",
                "kq reassign --execute --reassignment-json-file plan.json",
                "kq topics --list --command-config client.properties",
                "kq server start --config kq.properties",
                "kafka-topics --list",
                "KQ_CLI_OPTS=-Xmx8m kq topics --list"
            })
    void leavesEverythingElseToTheShell(String line) {
        assertThat(PlainCommand.parse(line)).isEmpty();
    }
}
