package org.clusterarium.test.operation;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The write commands of each family, as templates. Commands that are joined by a semicolon form a transaction. All have the same effect on any server.
 *
 * <p>{@code $A} and {@code $B} are two keys of the family in one slot, and {@code $C} is a third key. {@code $N} is a number that grows with each write, {@code $OLD}
 * an earlier one. {@code $V} is a new value, {@code $F} one of a few names, and {@code $I} a digit. The other placeholders are expiries and the payload of a DUMP.
 */
enum WriteFamily {
    STRING("""
            SET $A $V|SET $A $V EX $SECONDS|SET $A $V KEEPTTL GET|SETNX $A $V|SETEX $A $SECONDS $V|PSETEX $A $MILLIS $V
            APPEND $A $V|APPEND $A $N|SETRANGE $A $I $N|GETSET $A $V|GETDEL $A|GETEX $A EX $SECONDS|MSET $A $V $B $N
            MSETNX $A $V $B $N|MSETEX 2 $A $V $B $N EX $SECONDS|MSETEX 1 $A $V PX $MILLIS|RESTORE $A 0 $PAYLOAD REPLACE
            SET $A $F|DELEX $A IFEQ $F|DELIFEQ $A $F"""),
    COUNTER("INCR $A|DECR $A|INCRBY $A $N|DECRBY $A $I|INCRBYFLOAT $C 1.5|INCREX $A BYINT $N EX $SECONDS"),
    BITMAP("SETBIT $A $N 1|BITFIELD $A INCRBY u8 #$I $N|BITOP XOR $C $A $B"),
    HYPERLOGLOG("PFADD $A $V|PFMERGE $C $A $B"),
    LIST("""
            RPUSH $A $V $F|LPUSH $A $V $F|RPUSHX $A $V|LPUSHX $A $V|LPOP $A|RPOP $A|LSET $A 0 $V|LINSERT $A BEFORE $F $V
            LREM $A 1 $F|LTRIM $A 0 $I|LMOVE $A $B LEFT RIGHT|RPOPLPUSH $A $B|LMPOP 2 $A $B LEFT|SORT $A ALPHA STORE $C
            RPUSH $A $V;BLPOP $A 1|LPUSH $A $V;BRPOP $A 1|RPUSH $A $V;BLMOVE $A $B LEFT LEFT 1
            LPUSH $A $V;BRPOPLPUSH $A $B 1|RPUSH $A $V;BLMPOP 1 2 $A $B LEFT"""),
    SET("""
            SADD $A $V $F|SADD $A $N|SREM $A $F|SPOP $A 100000|SMOVE $A $B $F|SUNIONSTORE $C $A $B|SINTERSTORE $C $A $B
            SDIFFSTORE $C $A $B"""),
    SORTED_SET("""
            ZADD $A $N $V $I $F|ZADD $A $I $V|ZINCRBY $A 1.5 $F|ZREM $A $F|ZPOPMIN $A|ZPOPMAX $A|ZMPOP 2 $A $B MIN
            ZREMRANGEBYRANK $A 0 0|ZREMRANGEBYSCORE $A $I $I|ZADD $C 0 $F;ZREMRANGEBYLEX $C - +|ZRANGESTORE $C $A 0 $I
            ZUNIONSTORE $C 2 $A $B|ZINTERSTORE $C 2 $A $B|ZDIFFSTORE $C 2 $A $B|ZADD $A $N $V;BZPOPMIN $A 1
            ZADD $A $I $V;BZPOPMAX $A 1|ZADD $A $N $V;BZMPOP 1 2 $A $B MIN"""),
    GEO("""
            GEOADD $A 13.$N 52.$I $F|GEOSEARCHSTORE $C $A FROMLONLAT 13 52 BYRADIUS 500 km
            GEORADIUS $A 13 52 500 km STORE $C|GEORADIUSBYMEMBER $A $F 500 km STORE $C"""),
    HASH("""
            HSET $A $F $V|HMSET $A $F $V n$N $N|HSETNX $A $F $V|HDEL $A $F|HINCRBY $A count $N|HINCRBYFLOAT $A sum 1.5
            HSETEX $A EX $SECONDS FIELDS 1 $F $V|HGETEX $A EX $SECONDS FIELDS 1 $F|HGETDEL $A FIELDS 1 $F
            HEXPIRE $A $SECONDS FIELDS 1 $F|HPEXPIRE $A $MILLIS FIELDS 1 $F|HEXPIREAT $A $AT FIELDS 1 $F
            HPEXPIREAT $A $MILLISAT FIELDS 1 $F|HPERSIST $A FIELDS 1 $F"""),
    STREAM("""
            XADD $A $N-1 $F $V|XADD $A MAXLEN 9 $N-1 $F $V|XDEL $A $OLD-1|XTRIM $A MAXLEN $I|XSETID $A $N-5
            XGROUP CREATE $A team 0 MKSTREAM|XGROUP CREATE $A $F 0|XGROUP DESTROY $A $F|XGROUP SETID $A team $OLD-1
            XGROUP CREATECONSUMER $A team $F|XGROUP DELCONSUMER $A team $F|XREADGROUP GROUP team $F COUNT 2 STREAMS $A >
            XADD $A $N-1 $F $V;XREADGROUP GROUP team $F STREAMS $A >|XACK $A team $OLD-1|XCLAIM $A team $F 0 $OLD-1
            XAUTOCLAIM $A team $F 0 0|XACKDEL $A team IDS 1 $OLD-1|XDELEX $A IDS 1 $OLD-1|XNACK $A team FAIL IDS 1 $OLD-1
            XCFGSET $A IDMP-MAXSIZE 1$I"""),
    ARRAY("""
            ARINSERT $A $V|ARSET $A $I $V|ARMSET $A $I $V $N $N|ARDEL $A $I|ARDELRANGE $A 0 $I|ARSEEK $A $I
            ARRING $C 5 $V"""),
    SCRIPT("""
            EVAL return(redis.call('APPEND',KEYS[1],ARGV[1])) 1 $A $V
            EVAL redis.call('APPEND',KEYS[1],ARGV[1])return(redis.call('RPUSH',KEYS[2],ARGV[1])) 2 $A $C $V
            APPEND $A $V;RPUSH $C $V|APPEND $A $N;APPEND $A $V
            APPEND $A $N;EVAL return(redis.call('APPEND',KEYS[1],ARGV[1])) 1 $A $V;APPEND $A $F""");

    /** Commands for keys of any type. */
    private static final String OF_ANY_KEY = """
            DEL $A|UNLINK $A $B|RENAME $A $B|RENAMENX $A $B|COPY $A $B REPLACE|PERSIST $A|EXPIRE $A $SECONDS
            PEXPIRE $A $MILLIS|EXPIREAT $A $AT|PEXPIREAT $A $MILLISAT""";

    /** Write commands that servers send each other, that act on whole databases or between them, or that change no key. */
    private static final Pattern NOT_OF_CLIENTS = Pattern.compile(
            "flush.*|swapdb|move|migrate|restore-asking|pfdebug|function\\|.*|cluster\\|.*|trimslots|xidmprecord");

    private final String templates;

    WriteFamily(String templates) {
        this.templates = templates;
    }

    /** The templates of this family that a server with these commands can run. */
    List<String> templates(Set<String> commands) {
        return known(templates, commands);
    }

    static List<String> templatesOfAnyKey(Set<String> commands) {
        return known(OF_ANY_KEY, commands);
    }

    private static List<String> known(String templates, Set<String> commands) {
        return Stream.of(templates.split("[|\n]"))
                .filter(template -> names(template).allMatch(commands::contains))
                .toList();
    }

    /** Returns those of a server's write commands that a client could send, and that no template has. */
    static List<String> unused(Set<String> writeCommands) {
        Set<String> used = Stream.concat(
                        Stream.of(OF_ANY_KEY), Stream.of(values()).map(family -> family.templates))
                .flatMap(all -> Stream.of(all.split("[|\n]")))
                .flatMap(WriteFamily::names)
                .collect(Collectors.toSet());
        return writeCommands.stream()
                .filter(name ->
                        !used.contains(name) && !NOT_OF_CLIENTS.matcher(name).matches())
                .toList();
    }

    /** The commands of a template, as COMMAND LIST names them. */
    private static Stream<String> names(String template) {
        return Stream.of(template.toLowerCase(Locale.ROOT).split(";"))
                .map(command -> command.split(" "))
                .map(words -> words[0].equals("xgroup") ? "xgroup|" + words[1] : words[0]);
    }
}
