package io.corduroy.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;

/** Headless Chromium from the PATH, operated either by mouse or by keyboard alone. */
final class Browser implements AutoCloseable {
    enum Input {
        MOUSE,
        KEYBOARD
    }

    /** The first visible control with a label, name or ID; within the dialog if one is open. */
    private static final String FIND = """
            const scope = document.querySelector('dialog[open]') ?? document;
            return [...scope.querySelectorAll('a, button, input, textarea, summary')].find(e =>
                e.checkVisibility() && [e.textContent, e.ariaLabel, e.name, e.id].includes(arguments[0]));
            """;

    private static final String UNLABELLED = """
            return [...document.querySelectorAll('a, button, input, textarea, svg, dialog')]
                .filter(e => !e.ariaLabel && !e.labels?.length && !e.textContent).map(e => e.outerHTML).join();
            """;

    final ChromeDriver driver;
    Input input = Input.MOUSE;

    Browser() {
        ChromeOptions options = new ChromeOptions()
                .setBinary(onPath("chromium", "chromium-browser", "google-chrome"))
                .addArguments(
                        "--headless",
                        "--disable-gpu",
                        "--disable-quic",
                        "--no-first-run",
                        "--disable-background-networking",
                        "--disable-component-update",
                        "--disable-sync",
                        "--disable-dev-shm-usage",
                        "--no-proxy-server",
                        "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
                        "--window-size=1280,900");
        if ("root".equals(System.getProperty("user.name"))) {
            options.addArguments("--no-sandbox");
        }
        driver = new ChromeDriver(
                new ChromeDriverService.Builder()
                        .usingDriverExecutable(onPath("chromedriver"))
                        .build(),
                options);
    }

    private static File onPath(String... names) {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .flatMap(directory -> Stream.of(names).map(name -> new File(directory, name)))
                .filter(File::canExecute)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("the browser tests need " + names[0] + " on the PATH"));
    }

    /** Makes live updates four times as frequent. A notice still stays for its ten seconds. */
    Browser withQuickUpdates() {
        driver.executeCdpCommand("Page.addScriptToEvaluateOnNewDocument", Map.of("source", """
                const realTimeout = setTimeout;
                window.setTimeout = (task, ms) => realTimeout(task, ms >= 2000 && ms !== 10000 ? ms / 4 : ms);
                """));
        return this;
    }

    Browser open(TestNode node, String page) {
        driver.get(node.url + "/#" + page);
        return this;
    }

    /** Activates controls, one after the other. */
    Browser press(String... labels) {
        for (String label : labels) {
            TestNode.await(() -> "a stable control " + label, () -> activate(find(label)));
        }
        return this;
    }

    /** Returns false if a live update replaced the control before it could be activated. */
    boolean activate(WebElement control) {
        try {
            if (input == Input.MOUSE) {
                control.click();
            } else {
                tabTo(control);
                keys(control.getTagName().equals("input") ? Keys.SPACE : Keys.ENTER);
            }
            return true;
        } catch (StaleElementReferenceException e) {
            return false;
        }
    }

    /** Replaces the text of a field. */
    Browser type(String name, String text) {
        WebElement control = find(name);
        if (input == Input.MOUSE) {
            control.clear();
            control.click();
        } else {
            tabTo(control); // which selects its text
        }
        return keys(text);
    }

    Browser keys(CharSequence keys) {
        driver.switchTo().activeElement().sendKeys(keys);
        return this;
    }

    /** Waits until the page shows the texts. */
    Browser sees(String... texts) {
        TestNode.await(
                () -> List.of(texts) + " in:\n" + text(), () -> Stream.of(texts).allMatch(text()::contains));
        assertThat(script(UNLABELLED)).isEmpty();
        return this;
    }

    /** Waits until the page no longer shows a text. */
    Browser misses(String gone) {
        TestNode.await(() -> "the end of " + gone + " in:\n" + text(), () -> !text().contains(gone));
        return this;
    }

    String text() {
        return script("return document.body.innerText");
    }

    String script(String source, Object... arguments) {
        return String.valueOf(driver.executeScript(source, arguments));
    }

    /** Script errors and policy violations since the last call. */
    List<String> errors() {
        return driver.manage().logs().get("browser").getAll().stream()
                .map(Object::toString)
                .filter(line -> line.contains("SEVERE") && !line.contains("Failed to load resource"))
                .toList();
    }

    Browser screenshot(String name) throws IOException {
        Files.write(
                Files.createDirectories(Path.of("target", "screenshots")).resolve(name + ".png"),
                driver.getScreenshotAs(OutputType.BYTES));
        return this;
    }

    WebElement find(String label) {
        List<WebElement> found = new ArrayList<>();
        TestNode.await(
                () -> "the control " + label + " in:\n" + text(),
                () -> driver.executeScript(FIND, label) instanceof WebElement control && found.add(control));
        return found.get(0);
    }

    private void tabTo(WebElement control) {
        for (int presses = 0; ; presses++) {
            int position = Integer.parseInt(
                    script("return document.activeElement.compareDocumentPosition(arguments[0])", control));
            if (position == 0) {
                return;
            }
            assertThat(presses).as("Tab presses to reach a control").isLessThan(80);
            boolean precedes = (position & 2) != 0;
            Actions actions = new Actions(driver);
            (precedes ? actions.keyDown(Keys.SHIFT).sendKeys(Keys.TAB).keyUp(Keys.SHIFT) : actions.sendKeys(Keys.TAB))
                    .perform();
        }
    }

    @Override
    public void close() {
        driver.quit();
    }
}
