import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.dockerclient.EnvironmentAndSystemPropertyClientProviderStrategy;
import org.testcontainers.kafka.ConfluentKafkaContainer;
import org.testcontainers.kafka.KafkaContainer;
import org.testcontainers.utility.DockerImageName;

/**
 * Starts kq's image with Testcontainers, prints its bootstrap address, and stops it when standard
 * input ends. The arguments are {@code apache|confluent IMAGE CONTAINER_NAME [VARIABLE=VALUE...]}.
 */
final class StartKafka {

    private StartKafka() {}

    public static void main(String[] arguments) throws IOException {
        // If the engine at DOCKER_HOST did not respond, the library would try other sockets.
        new EnvironmentAndSystemPropertyClientProviderStrategy().getDockerClient().pingCmd().exec();

        DockerImageName image = DockerImageName.parse(arguments[1]);
        String name = arguments[2];
        List<String> variables = List.of(arguments).subList(3, arguments.length);
        if (arguments[0].equals("apache")) {
            var kafka = new KafkaContainer(image.asCompatibleSubstituteFor("apache/kafka"));
            run(kafka, kafka::getBootstrapServers, name, variables);
        } else {
            var kafka =
                    new ConfluentKafkaContainer(
                            image.asCompatibleSubstituteFor("confluentinc/cp-kafka"));
            run(kafka, kafka::getBootstrapServers, name, variables);
        }
    }

    private static void run(
            GenericContainer<?> kafka,
            Supplier<String> address,
            String name,
            List<String> variables)
            throws IOException {
        for (String variable : variables) {
            String[] parts = variable.split("=", 2);
            kafka.withEnv(parts[0], parts[1]);
        }
        kafka.withImagePullPolicy(image -> false);
        kafka.withCreateContainerCmdModifier(command -> command.withName(name));
        kafka.withStartupTimeout(Duration.ofMinutes(20));
        try (kafka) {
            kafka.start();
            System.out.println(address.get());
            System.in.readAllBytes();
        }
    }
}
