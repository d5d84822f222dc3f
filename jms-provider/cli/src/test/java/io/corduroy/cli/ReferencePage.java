package io.corduroy.cli;

/** Builds one Markdown page of the generated reference. */
final class ReferencePage {
    static final String UPDATE =
            "mvn -pl jms-provider/cli -am test -Dtest=ReferenceTest -Dsurefire.failIfNoSpecifiedTests=false -Ddocs.update=true";

    private static final String NOTICE = "<!-- Generated from the code. Update with: " + UPDATE + " -->\n";

    private final StringBuilder text;

    ReferencePage(String title, String introduction) {
        this("");
        block("# " + title).block(introduction);
    }

    private ReferencePage(String handWritten) {
        text = new StringBuilder(handWritten + NOTICE);
    }

    /** Continues a page whose end is generated. What precedes its notice stays. */
    static ReferencePage endOf(String page) {
        return new ReferencePage(page.substring(0, page.indexOf(NOTICE)));
    }

    ReferencePage block(String markdown) {
        text.append('\n').append(markdown).append('\n');
        return this;
    }

    ReferencePage table(String... headings) {
        text.append('\n');
        row(headings);
        text.append("|---".repeat(headings.length)).append("|\n");
        return this;
    }

    void row(String... cells) {
        for (String cell : cells) {
            text.append("| ").append(cell.replace("|", "\\|")).append(' ');
        }
        text.append("|\n");
    }

    static String code(String value) {
        return value.isEmpty() ? "" : "`" + value + "`";
    }

    /** Joins lines of plain text and escapes what Markdown would interpret. */
    static String prose(String... lines) {
        return String.join(" ", lines).replaceAll("\\s+", " ").strip().replaceAll("[\\\\*<$]", "\\\\$0");
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
