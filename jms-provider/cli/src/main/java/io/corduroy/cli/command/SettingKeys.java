package io.corduroy.cli.command;

import io.corduroy.server.config.Settings;
import java.util.Iterator;

/** What a shell offers after {@code --set}. */
public final class SettingKeys implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
        return Settings.ALL.stream().map(setting -> setting.key() + "=").iterator();
    }
}
