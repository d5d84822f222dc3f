package example.spark;

import static org.apache.spark.sql.functions.count;
import static org.apache.spark.sql.functions.sum;

import org.apache.spark.sql.Row;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.streaming.Trigger;

/**
 * Loads a stream of orders into Parquet files, one task per partition, and prints each customer's totals from those
 * files. A later run adds only the new orders.
 */
public final class LoadParquet {
    private LoadParquet() {}

    /** Takes the bootstrap address, the stream and the output directory. */
    public static void main(String[] args) throws Exception {
        if (args.length != 3) {
            System.err.println("usage: LoadParquet BOOTSTRAP STREAM DIRECTORY");
            System.exit(2);
        }
        String table = args[2] + "/table";
        try (SparkSession spark = SparkSession.builder()
                .master("local[4]")
                .config("spark.ui.enabled", false)
                .config("spark.log.level", "WARN")
                .getOrCreate()) {
            spark.readStream()
                    .format("kafka")
                    .option("kafka.bootstrap.servers", args[0])
                    .option("subscribe", args[1])
                    .option("startingOffsets", "earliest")
                    .load()
                    .selectExpr(
                            "string(key) AS customer",
                            "from_json(string(value), 'id LONG, cents LONG') AS body",
                            "timestamp")
                    .select("customer", "body.id", "body.cents", "timestamp")
                    .writeStream()
                    .format("parquet")
                    .option("checkpointLocation", args[2] + "/checkpoint")
                    .trigger(Trigger.AvailableNow())
                    .start(table)
                    .awaitTermination();

            for (Row total : spark.read()
                    .parquet(table)
                    .groupBy("customer")
                    .agg(count("id"), sum("cents"))
                    .collectAsList()) {
                System.out.println(total.mkString(" "));
            }
        }
    }
}
