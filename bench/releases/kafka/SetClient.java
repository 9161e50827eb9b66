// SPDX-License-Identifier: Apache-2.0
import com.fasterxml.jackson.databind.ObjectMapper;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.LongSerializer;

/** Performs a `set` workload on one partition, and prints the offset of each record. */
final class SetClient
{
    static final TopicPartition ITEMS = new TopicPartition("items", 0);
    static final Duration TIMEOUT = Duration.ofSeconds(2);
    final ObjectMapper json = new ObjectMapper();
    final Admin admin;
    final KafkaProducer<Long, Long> producer;
    final KafkaConsumer<Long, Long> consumer;

    SetClient(String servers, String acks)
    {
        Map<String, Object> settings = Map.of(
            "bootstrap.servers", servers, "acks", acks, "request.timeout.ms", 2000, "max.block.ms",
            1000, "default.api.timeout.ms", 5000, "socket.connection.setup.timeout.ms", 1000,
            "socket.connection.setup.timeout.max.ms", 2000, "metric.reporters", "",
            "enable.metrics.push", false, "auto.offset.reset", "none");
        admin = Admin.create(settings);
        producer = new KafkaProducer<>(settings, new LongSerializer(), new LongSerializer());
        consumer = new KafkaConsumer<>(settings, new LongDeserializer(), new LongDeserializer());
        consumer.assign(List.of(ITEMS));
    }

    void createTopic(List<Integer> replicas) throws InterruptedException
    {
        for (;; Thread.sleep(500)) {
            try {
                admin.createTopics(Set.of(new NewTopic("items", Map.of(0, replicas)))).all().get();
                return;
            } catch (ExecutionException error) {
                if (error.getCause() instanceof TopicExistsException)
                    return;
                System.out.println(error.getMessage());
            }
        }
    }

    long add(long value) throws ExecutionException, InterruptedException, TimeoutException
    {
        var sent = producer.send(new ProducerRecord<>(ITEMS.topic(), value));
        var record = sent.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        if (record.hasOffset())
            System.out.println("offset " + record.offset() + " holds " + value);
        return value;
    }

    List<Long> read() throws TimeoutException
    {
        long end = consumer.endOffsets(List.of(ITEMS), TIMEOUT).get(ITEMS);
        var values = new ArrayList<Long>();
        for (consumer.seek(ITEMS, 0); consumer.position(ITEMS, TIMEOUT) < end;) {
            var records = consumer.poll(TIMEOUT);
            if (records.isEmpty())
                throw new TimeoutException("no records");
            for (var record : records) {
                System.out.println("offset " + record.offset() + " holds " + record.value());
                values.add(record.value());
            }
        }
        return values;
    }

    void serve(String line) throws Exception
    {
        var request = json.readTree(line);
        var reply = json.createObjectNode().put("id", request.get("id").asLong());
        try {
            boolean adds = request.get("f").asText().equals("add");
            reply.putPOJO("value", adds ? add(request.get("value").asLong()) : read());
            reply.put("type", "ok");
        } catch (ExecutionException | TimeoutException | KafkaException error) {
            reply.put("type", "info").put("error", error.toString());
        }
        System.out.println(reply);
    }

    public static void main(String[] arguments) throws Exception
    {
        var client = new SetClient("kafka1:9092,kafka2:9092,kafka3:9092", System.getenv("ACKS"));
        client.createTopic(List.of(1, 2, 3));
        new Thread(new Maintenance(client.admin)).start();
        System.out.println("ready");
        for (var input = new Scanner(System.in); input.hasNextLine();)
            client.serve(input.nextLine());
    }
}
