import { kafkaCompliance } from '#test/kit/kafka/kafkaCompliance.ts';
import { MemoryKafka } from '#test/kit/kafka/memoryKafka.ts';

kafkaCompliance('Kafka in memory, by ID', ['kafka.invalid:9092'], () => new MemoryKafka().partitions(), true);
