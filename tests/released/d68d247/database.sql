--
-- PostgreSQL database dump
--


-- Dumped from database version 15.18 (Debian 15.18-0+deb12u1)
-- Dumped by pg_dump version 15.18 (Debian 15.18-0+deb12u1)

SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;

--
-- Name: is_lasting_mark(text); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.is_lasting_mark(key text) RETURNS boolean
    LANGUAGE sql IMMUTABLE
    RETURN ((key ~~ 'user:%'::text) OR (key ~~ 'copy:%'::text) OR (key = ANY (ARRAY['restored'::text, 'backlog'::text, 'took_over'::text])));


--
-- Name: latest_observation(uuid, timestamp with time zone); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.latest_observation(of_topology uuid, stored_at timestamp with time zone) RETURNS TABLE(at timestamp with time zone, observation jsonb)
    LANGUAGE plpgsql STABLE ROWS 1
    AS $$
BEGIN
    IF NOT pg_is_in_recovery() THEN
        RETURN QUERY SELECT l.at, l.observation FROM latest_observations l
            WHERE l.topology_id = of_topology AND l.follows = stored_at;
    END IF;
END $$;


--
-- Name: latest_sighting(uuid, timestamp with time zone); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.latest_sighting(of_node uuid, stored_at timestamp with time zone) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    AS $$
BEGIN
    IF pg_is_in_recovery() THEN
        RETURN NULL;
    END IF;
    RETURN (SELECT l.sighting FROM latest_sightings l WHERE l.node_id = of_node AND l.follows = stored_at);
END $$;


--
-- Name: pool_of(jsonb); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.pool_of(node_labels jsonb) RETURNS text
    LANGUAGE sql STABLE
    AS $$
    SELECT name FROM pools WHERE node_labels @> (definition -> 'labels') ORDER BY created_at, name LIMIT 1
$$;


--
-- Name: settles_members(jsonb); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.settles_members(terms jsonb) RETURNS boolean
    LANGUAGE sql IMMUTABLE
    AS $$
    SELECT terms #>> '{kind,name}' IN ('converge', 'form', 'restart', 'rotate')
$$;


SET default_tablespace = '';

SET default_table_access_method = heap;

--
-- Name: _sqlx_migrations; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public._sqlx_migrations (
    version bigint NOT NULL,
    description text NOT NULL,
    installed_on timestamp with time zone DEFAULT now() NOT NULL,
    success boolean NOT NULL,
    checksum bytea NOT NULL,
    execution_time bigint NOT NULL
);


--
-- Name: ambiguous_names; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.ambiguous_names (
    topology_id uuid NOT NULL,
    asked_at timestamp with time zone NOT NULL
);


--
-- Name: audit; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.audit (
    id uuid NOT NULL,
    at timestamp with time zone NOT NULL,
    last_at timestamp with time zone NOT NULL,
    count bigint NOT NULL,
    token_id uuid,
    token text,
    on_behalf_of text,
    forwarded_for text,
    address text,
    method text NOT NULL,
    path text NOT NULL,
    topology text,
    topology_id uuid,
    plan_id uuid,
    outcome text NOT NULL,
    status integer,
    code text,
    request_id text
);


--
-- Name: automation; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.automation (
    single boolean DEFAULT true NOT NULL,
    enabled boolean DEFAULT true NOT NULL,
    failovers_per_minute integer DEFAULT 50 NOT NULL,
    reason text,
    changed_by text,
    changed_at timestamp with time zone,
    CONSTRAINT automation_single_check CHECK (single)
);


--
-- Name: backups; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.backups (
    id uuid NOT NULL,
    topology_id uuid,
    repository text NOT NULL,
    backup jsonb NOT NULL,
    worker uuid,
    bytes_read bigint DEFAULT 0 NOT NULL
);


--
-- Name: comparisons; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.comparisons (
    id uuid NOT NULL,
    topology_id uuid NOT NULL,
    asked_at timestamp with time zone DEFAULT now() NOT NULL,
    finished_at timestamp with time zone,
    differences jsonb,
    error text
);


--
-- Name: copies; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.copies (
    topology_id uuid NOT NULL,
    status jsonb NOT NULL,
    written_at timestamp with time zone DEFAULT now() NOT NULL
);


--
-- Name: credentials; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.credentials (
    name text NOT NULL,
    username text,
    nonce bytea NOT NULL,
    ciphertext bytea NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    allowed text[],
    networks text[],
    certificate text,
    authorities text,
    renamed text[],
    networks_are_open boolean DEFAULT false NOT NULL
);


--
-- Name: decisions; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.decisions (
    id uuid NOT NULL,
    topology_id uuid NOT NULL,
    at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    verdict text NOT NULL,
    plan_id uuid,
    case_file jsonb NOT NULL
);


--
-- Name: deleted_events; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.deleted_events (
    topology text NOT NULL,
    of_incidents boolean NOT NULL,
    last_id bigint NOT NULL,
    last_at timestamp with time zone NOT NULL
);


--
-- Name: deliveries; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.deliveries (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    "position" bigint NOT NULL,
    webhook_id uuid NOT NULL,
    event_id bigint,
    type text NOT NULL,
    state text DEFAULT 'pending'::text NOT NULL,
    attempts jsonb DEFAULT '[]'::jsonb NOT NULL,
    failures integer DEFAULT 0 NOT NULL,
    claims integer DEFAULT 0 NOT NULL,
    next_attempt_at timestamp with time zone DEFAULT clock_timestamp(),
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    finished_at timestamp with time zone,
    alert text,
    CONSTRAINT deliveries_state_check CHECK ((state = ANY (ARRAY['pending'::text, 'delivered'::text, 'failed'::text])))
);


--
-- Name: deliveries_position_seq; Type: SEQUENCE; Schema: public; Owner: -
--

ALTER TABLE public.deliveries ALTER COLUMN "position" ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.deliveries_position_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: drills; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.drills (
    plan_id uuid NOT NULL,
    topology_id uuid NOT NULL,
    began_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    ended_at timestamp with time zone,
    drill jsonb NOT NULL
);


--
-- Name: events; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.events (
    id bigint NOT NULL,
    seq bigint,
    topology_id uuid,
    topology text,
    type text NOT NULL,
    at timestamp with time zone NOT NULL,
    data jsonb NOT NULL,
    plan_id uuid,
    actor text
);


--
-- Name: event_ids; Type: SEQUENCE; Schema: public; Owner: -
--

CREATE SEQUENCE public.event_ids
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: event_ids; Type: SEQUENCE OWNED BY; Schema: public; Owner: -
--

ALTER SEQUENCE public.event_ids OWNED BY public.events.id;


--
-- Name: findings; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.findings (
    id uuid NOT NULL,
    topology_id uuid NOT NULL,
    rule text NOT NULL,
    severity text NOT NULL,
    title text NOT NULL,
    detail text NOT NULL,
    evidence jsonb NOT NULL,
    subject jsonb NOT NULL,
    remedy jsonb NOT NULL,
    opened_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    last_seen_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    closed_at timestamp with time zone,
    told text DEFAULT 'told'::text NOT NULL,
    CONSTRAINT findings_severity_check CHECK ((severity = ANY (ARRAY['critical'::text, 'warning'::text, 'info'::text])))
);


--
-- Name: forks; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.forks (
    machine text NOT NULL,
    holder uuid NOT NULL,
    until timestamp with time zone NOT NULL
);


--
-- Name: former_topologies; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.former_topologies (
    node_id uuid NOT NULL,
    topology_id uuid NOT NULL,
    labels jsonb NOT NULL
);


--
-- Name: generated_credentials; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.generated_credentials (
    name text NOT NULL,
    topology text NOT NULL,
    kept_until timestamp with time zone NOT NULL
);


--
-- Name: history; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.history (
    topology_id uuid NOT NULL,
    step_seconds integer NOT NULL,
    begins_at timestamp with time zone NOT NULL,
    nodes jsonb NOT NULL
);


--
-- Name: idempotency_keys; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.idempotency_keys (
    token_id uuid NOT NULL,
    key text NOT NULL,
    request bytea NOT NULL,
    holder uuid NOT NULL,
    held_until timestamp with time zone NOT NULL,
    nonce bytea,
    answer bytea,
    created_at timestamp with time zone DEFAULT now() NOT NULL
);


--
-- Name: installation; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.installation (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    is_current boolean DEFAULT true NOT NULL,
    CONSTRAINT installation_is_current_check CHECK (is_current)
);


--
-- Name: instances; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.instances (
    id uuid NOT NULL,
    host text NOT NULL,
    pid integer NOT NULL,
    listen text NOT NULL,
    version text NOT NULL,
    started_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    seen_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    key_ids text[] NOT NULL,
    discovery text
);


--
-- Name: key_reports; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.key_reports (
    id uuid NOT NULL,
    topology_id uuid NOT NULL,
    report jsonb NOT NULL
);


--
-- Name: latest_observations; Type: TABLE; Schema: public; Owner: -
--

CREATE UNLOGGED TABLE public.latest_observations (
    topology_id uuid NOT NULL,
    follows timestamp with time zone NOT NULL,
    at timestamp with time zone NOT NULL,
    observation jsonb NOT NULL
);


--
-- Name: latest_sightings; Type: TABLE; Schema: public; Owner: -
--

CREATE UNLOGGED TABLE public.latest_sightings (
    node_id uuid NOT NULL,
    follows timestamp with time zone NOT NULL,
    sighting jsonb NOT NULL
);


--
-- Name: leases; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.leases (
    topology_id uuid NOT NULL,
    holder uuid,
    token bigint DEFAULT 0 NOT NULL,
    taken_at timestamp with time zone,
    expires_at timestamp with time zone DEFAULT '-infinity'::timestamp with time zone NOT NULL
);


--
-- Name: local_folders; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.local_folders (
    instance_id uuid NOT NULL,
    folder uuid NOT NULL
);


--
-- Name: marks; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.marks (
    topology_id uuid NOT NULL,
    node text NOT NULL,
    key text NOT NULL,
    mark jsonb NOT NULL,
    plan_id uuid,
    created_at timestamp with time zone DEFAULT now() NOT NULL
);


--
-- Name: mutes; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.mutes (
    topology_id uuid NOT NULL,
    rule text NOT NULL,
    subject jsonb NOT NULL,
    until timestamp with time zone NOT NULL,
    reason text NOT NULL,
    muted_by text NOT NULL,
    muted_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    finding_id uuid,
    covers jsonb
);


--
-- Name: nodes; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.nodes (
    id uuid NOT NULL,
    address text NOT NULL,
    zone text NOT NULL,
    host text,
    labels jsonb DEFAULT '{}'::jsonb NOT NULL,
    credential text,
    kind text DEFAULT 'data'::text NOT NULL,
    maintenance boolean DEFAULT false NOT NULL,
    health text DEFAULT 'unknown'::text NOT NULL,
    sighting jsonb,
    observed_at timestamp with time zone,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    tls jsonb,
    CONSTRAINT nodes_health_check CHECK ((health = ANY (ARRAY['up'::text, 'suspect'::text, 'down'::text, 'unknown'::text]))),
    CONSTRAINT nodes_kind_check CHECK ((kind = ANY (ARRAY['data'::text, 'sentinel'::text])))
);


--
-- Name: observations; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.observations (
    topology_id uuid NOT NULL,
    at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    observation jsonb NOT NULL
);


--
-- Name: outdated_haproxies; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.outdated_haproxies (
    topology_id uuid NOT NULL,
    asked_at timestamp with time zone NOT NULL
);


--
-- Name: plan_shapes; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.plan_shapes (
    plan_id uuid NOT NULL,
    spec jsonb NOT NULL,
    layout jsonb NOT NULL
);


--
-- Name: plans; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.plans (
    id uuid NOT NULL,
    topology_id uuid NOT NULL,
    topology text NOT NULL,
    intent jsonb NOT NULL,
    terms jsonb NOT NULL,
    state text NOT NULL,
    requested text,
    waiting_for text,
    from_version integer NOT NULL,
    to_version integer NOT NULL,
    fingerprint text NOT NULL,
    accepted jsonb NOT NULL,
    hazards jsonb NOT NULL,
    warnings jsonb NOT NULL,
    retry_of uuid,
    requested_by text NOT NULL,
    reason text,
    error jsonb,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    started_at timestamp with time zone,
    finished_at timestamp with time zone,
    prints jsonb DEFAULT '{}'::jsonb NOT NULL,
    displaces uuid,
    displaces_by text,
    estimate jsonb DEFAULT '{}'::jsonb NOT NULL,
    waiting jsonb,
    proposed_by uuid,
    CONSTRAINT plans_check CHECK (((displaces IS NULL) = (displaces_by IS NULL))),
    CONSTRAINT plans_displaces_by_check CHECK ((displaces_by = ANY (ARRAY['preempt'::text, 'supersede'::text]))),
    CONSTRAINT plans_requested_check CHECK ((requested = ANY (ARRAY['pause'::text, 'cancel'::text, 'supersede'::text]))),
    CONSTRAINT plans_state_check CHECK ((state = ANY (ARRAY['proposed'::text, 'queued'::text, 'running'::text, 'paused'::text, 'succeeded'::text, 'failed'::text, 'cancelled'::text, 'superseded'::text])))
);


--
-- Name: pool_loans; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.pool_loans (
    node_id uuid NOT NULL,
    pool text NOT NULL,
    request uuid NOT NULL,
    topology text NOT NULL,
    labels jsonb NOT NULL,
    state text NOT NULL,
    since timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    why text,
    capacity bigint NOT NULL,
    asked bigint DEFAULT 0 NOT NULL,
    asked_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    login text NOT NULL,
    former_login text,
    baseline jsonb,
    CONSTRAINT pool_loans_state_check CHECK ((state = ANY (ARRAY['reserved'::text, 'used'::text, 'returning'::text, 'held'::text, 'cleared'::text])))
);


--
-- Name: pools; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.pools (
    name text NOT NULL,
    definition jsonb NOT NULL,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);


--
-- Name: repositories; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.repositories (
    name text NOT NULL,
    settings jsonb NOT NULL,
    nonce bytea NOT NULL,
    secret bytea NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL
);


--
-- Name: revoked_settings_tokens; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.revoked_settings_tokens (
    digest bytea NOT NULL
);


--
-- Name: rewrite_clearances; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.rewrite_clearances (
    topology_id uuid NOT NULL,
    node text NOT NULL,
    run_id text NOT NULL,
    lines text[]
);


--
-- Name: rollouts; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.rollouts (
    id uuid NOT NULL,
    revision integer DEFAULT 1 NOT NULL,
    document jsonb NOT NULL,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    finished_at timestamp with time zone
);


--
-- Name: rules; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.rules (
    rule text NOT NULL,
    since timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);


--
-- Name: sealing_key; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.sealing_key (
    is_current boolean DEFAULT true NOT NULL,
    key_id text NOT NULL,
    since timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    CONSTRAINT sealing_key_is_current_check CHECK (is_current)
);


--
-- Name: sessions; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.sessions (
    digest bytea NOT NULL,
    token_id uuid NOT NULL,
    is_code boolean NOT NULL,
    expires_at timestamp with time zone NOT NULL
);


--
-- Name: steps; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.steps (
    plan_id uuid NOT NULL,
    key text NOT NULL,
    "position" integer NOT NULL,
    kind text NOT NULL,
    title text NOT NULL,
    step jsonb NOT NULL,
    nodes jsonb NOT NULL,
    hazards jsonb NOT NULL,
    state text DEFAULT 'pending'::text NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    progress jsonb,
    error jsonb,
    started_at timestamp with time zone,
    finished_at timestamp with time zone,
    CONSTRAINT steps_state_check CHECK ((state = ANY (ARRAY['pending'::text, 'running'::text, 'done'::text, 'skipped'::text, 'failed'::text])))
);


--
-- Name: stream_tickets; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.stream_tickets (
    digest bytea NOT NULL,
    token_id uuid NOT NULL,
    expires_at timestamp with time zone NOT NULL
);


--
-- Name: testimonies; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.testimonies (
    topology_id uuid NOT NULL,
    node text NOT NULL,
    instance text NOT NULL,
    saw text NOT NULL,
    at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);


--
-- Name: timelines; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.timelines (
    id uuid NOT NULL,
    topology_id uuid NOT NULL,
    repository text NOT NULL,
    timeline jsonb NOT NULL
);


--
-- Name: tokens; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.tokens (
    id uuid NOT NULL,
    name text NOT NULL,
    role text NOT NULL,
    topologies jsonb,
    digest bytea NOT NULL,
    created_by text NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    expires_at timestamp with time zone,
    is_from_settings boolean NOT NULL,
    CONSTRAINT tokens_role_check CHECK ((role = ANY (ARRAY['viewer'::text, 'operator'::text, 'admin'::text])))
);


--
-- Name: topologies; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.topologies (
    id uuid NOT NULL,
    name text NOT NULL,
    labels jsonb DEFAULT '{}'::jsonb NOT NULL,
    version integer NOT NULL,
    revision integer DEFAULT 1 NOT NULL,
    created boolean DEFAULT false NOT NULL,
    last_seq bigint DEFAULT 0 NOT NULL,
    observation jsonb,
    observed_at timestamp with time zone,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    phase text,
    phase_since timestamp with time zone
);


--
-- Name: topology_nodes; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.topology_nodes (
    topology_id uuid NOT NULL,
    node_id uuid NOT NULL,
    kind text NOT NULL
);


--
-- Name: topology_versions; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.topology_versions (
    topology_id uuid NOT NULL,
    version integer NOT NULL,
    parent integer,
    spec jsonb NOT NULL,
    layout jsonb NOT NULL,
    plan_id uuid,
    author text NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL
);


--
-- Name: webhooks; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.webhooks (
    id uuid NOT NULL,
    url text NOT NULL,
    events text[] NOT NULL,
    topologies text[],
    description text,
    nonce bytea NOT NULL,
    secret bytea NOT NULL,
    previous_nonce bytea,
    previous_secret bytea,
    previous_until timestamp with time zone,
    enabled boolean DEFAULT true NOT NULL,
    disabled_at timestamp with time zone,
    disabled_because text,
    failing_since timestamp with time zone,
    created_by text NOT NULL,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    format text DEFAULT 'cloudevents'::text NOT NULL,
    min_severity text DEFAULT 'info'::text NOT NULL,
    access_nonce bytea,
    access bytea,
    CONSTRAINT webhooks_disabled_because_check CHECK ((disabled_because = ANY (ARRAY['asked'::text, 'gone'::text, 'failing'::text])))
);


--
-- Data for Name: _sqlx_migrations; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public._sqlx_migrations VALUES
	(1, 'foundation', '2027-01-10 07:47:01.613645+00', true, '\x75f948b3da4b7641d8414c053531715246010949abc681614213d1fe52bd99ae52c775e0b4fcf7382835e0312ea245f2', 18879104),
	(2, 'leases', '2027-01-10 07:47:01.633819+00', true, '\x169c5b6542b22f3378e791cfb47cdcf9ecd9647b66e8c8a265147c5858f9e326523b41948da39a820063dd3ac0b1e667', 5479711),
	(3, 'idempotency', '2027-01-10 07:47:01.640022+00', true, '\x48b9ea2fed5dc04c6e4ca5b95cf9487a3e73d7041662ed293b13fa35e9cd34788c4e71b84714e4066406a932a5f61071', 2063313),
	(4, 'findings', '2027-01-10 07:47:01.642696+00', true, '\x81aa6ae26f60f13755de8797dfb58bfecee339b1eb6e3bc25d894c62b5b9ed6059075aa48f48a72c61d3aef588496684', 2796377),
	(5, 'estimates', '2027-01-10 07:47:01.6461+00', true, '\x78828fb4fdad856c449ad328319f4472265e794c4c315ce6a187ce922cb8e6e15e80010049708adaab7afc6829691c5e', 557424),
	(10, 'webhooks', '2027-01-10 07:47:01.647177+00', true, '\xd3fd391319c4fa4c9965a7a18423d376bfe06377bf865bf8281932503f519108c8337283d3dfea4225badfd22a2c8c64', 4157626),
	(11, 'credential networks', '2027-01-10 07:47:01.652006+00', true, '\xed2385dc89adb77f8c555aabb9fcc667e53ac92c3b92ffe8d1f9421854ff9f459d7150726dec4f59314fe4f00c1501fd', 465562),
	(12, 'former topologies', '2027-01-10 07:47:01.65307+00', true, '\x56c1c1080c7de442a3aafcf41efb35aefae8cfbe15ef3816a429a71ce393a9de0968166142fea6d868d6513c2761be2d', 2888359),
	(13, 'sealing key', '2027-01-10 07:47:01.656515+00', true, '\x50b469cbe4ceb2258a2765d2ec9623d50354511447d6be60ea6edbb0a313959c303ceba9ac1df61f32a99bdd96f89980', 1624562),
	(14, 'settings token', '2027-01-10 07:47:01.658753+00', true, '\x7577478edc008855d529414cbc4bcf0500b9dbbfdf091587f5e62ce5a0f4169dd14b5cd27e39baabb49f2374277a2f65', 668662),
	(17, 'phase', '2027-01-10 07:47:01.659987+00', true, '\x5b5efa6fea0a5c0b6c198ef8b235fb20f5c986cb0f41d190d64cbff149d101a99cf139e2b8dbd636339cb0fe4e32cbd1', 468848),
	(18, 'findings of later rules', '2027-01-10 07:47:01.661102+00', true, '\x7d7ee098f903f4b6d50bcf14fc8fd7b2cef3ec5cc68266d7aff836ba0df1f58ee17b8c3bb014066a1efab0c888060204', 3210983),
	(19, 'findings fleet page', '2027-01-10 07:47:01.667151+00', true, '\x1028ef56f7c42c0d61374fa1c228d1156caa6062b1048d106400bb212e144666870c3ccb102db853e4abc02f7a669650', 778749),
	(20, 'waiting', '2027-01-10 07:47:01.667883+00', true, '\xbeb6f9b6d813c8dc76cf309b74bf2c67994a5a459ff95b6904935cb6b6ab04b79968b1e68eae7c22c17d9302b08e5ce1', 1606058),
	(21, 'tls', '2027-01-10 07:47:01.670101+00', true, '\xd33fc9ae2520746af478f1a18483c5d8eb146c226b0fe002d7956d925769ac935cd9e715729f434a93c2e0b5ebd6da4e', 1574859),
	(22, 'installation', '2027-01-10 07:47:01.67229+00', true, '\x9704a7e00b0fccd8981c63f09ee37917bd55ce3eb54122d606748fdbab7746f568d212575c4aabc3479a2d0ab893382b', 1510929),
	(100, 'retention', '2027-01-10 07:47:01.674464+00', true, '\x98e7c3af33a8648670aaac4d01ffcaf904bcd211cc2c6cd649e7ccd25503feb015fbc8b25a1b6b3076d407101b05596c', 1299032),
	(101, 'audit', '2027-01-10 07:47:01.67637+00', true, '\xf9a525f367733814a5c2d2e0542c849ab1b91ec61923979eb6f29d8d3155cba93b20fba3ae538b15a702962f898b7ea6', 2680029),
	(102, 'plans by topology', '2027-01-10 07:47:01.680573+00', true, '\xadaf271918b58ad227c28c7493d48d04fb9377bfc16c421fe9378f830afb19afe099bf19a9839680f71224cb96a60370', 759603),
	(103, 'plans by name', '2027-01-10 07:47:01.682054+00', true, '\xda9b57d0dd434fdadd7853c2d297f086d4f75d28c7da1f5896bb1ad7ce0d839f0acf30d07e65359084fb403223175f5e', 684271),
	(104, 'plans by end', '2027-01-10 07:47:01.683521+00', true, '\xdea40dcafb9bfa56d0f57c4eacd637114f4e0aa4860907d2976bb485fccdd36d1b55de7ccf621f6f5ac58eafafdb4cc1', 667018),
	(105, 'findings by end', '2027-01-10 07:47:01.685049+00', true, '\xd170e1d68e4fa90fdc095c6a2e6a41de1831e922b57649024895e8b808157dceca1ee26cb3dfa67efcc875eeb3a445ce', 754563),
	(106, 'deliveries that wait', '2027-01-10 07:47:01.686573+00', true, '\x8e6b192dde80458a485ff6daf841de6d211afb00e19a836be4120a35a6aff0a92c1f6d0cde1c3541dd335c47e7507aa9', 673752),
	(107, 'events by type', '2027-01-10 07:47:01.688334+00', true, '\xf45823253bb5d7f8133882720ef790dfb8c99244e81446e4887e17d2351de5a0e2bf0853954424f8ad8171a56e48a5f3', 885999),
	(108, 'events by topology and type', '2027-01-10 07:47:01.689903+00', true, '\x8f9ff32e782b472193513256fce9559e6251db49a5993b33cab77f0511311da74c58915517c2a247ec8ea5800699cbf0', 719908),
	(109, 'plans by state', '2027-01-10 07:47:01.69145+00', true, '\x9537efe5dc80ab005e46e535dba2fed5a1a3f392b8e15b285fae987e3fc06b520211fc8ac142e735e0e73d7e53260074', 797122),
	(110, 'plans by kind', '2027-01-10 07:47:01.693111+00', true, '\x7ee590d2ace119765a29a557489e69032d12292ae542cbd63cebfbbf3a72bb1f0569c6de0683bb23ec52c401e51019e6', 879738),
	(220, 'sessions', '2027-01-10 07:47:01.693854+00', true, '\xa14aac72d2e91a99c67eff62de921ec950cb0968375cb3a2798593d5e3a4d03f133ec5cd59063e803ddd4352a5cee32b', 1601419),
	(230, 'history', '2027-01-10 07:47:01.696078+00', true, '\x6781511575b1f44de7556eecd4792463720cf061a9856c91717ad39c223ab20a4faa12c5535a1acd4ac830482f422589', 1694694),
	(240, 'discovery', '2027-01-10 07:47:01.698438+00', true, '\x5041e02b5886d60306ad6f08235a28eb1385e14bdb3715ed40aaafd4315d6cdff47225b8c84ff91a941ae59d94aef3b8', 1135757),
	(260, 'decisions', '2027-01-10 07:47:01.700207+00', true, '\x28d531fd8e135fbb020e7c301648c51cd45980ac2dfd0805303bcb72677afb6e1a8167570b3702b8c2b17b7680fc0c84', 5185781),
	(270, 'rollouts', '2027-01-10 07:47:01.706131+00', true, '\x89bfe7f6af5306eb744be1e6ba8fef8d4ab82fd4b2e282f563df10ef163d4ac8fc4ca37a05f090cc9ec9deb0e2a54a64', 1909356),
	(271, 'proposers', '2027-01-10 07:47:01.708834+00', true, '\xd160410cad743a45d170fefba6c11d5e534cdb177f003de135aa0e6c5bdc1078f67888095c211ba4b4ce48ff5af58e31', 1326764),
	(280, 'drills', '2027-01-10 07:47:01.710817+00', true, '\xa0af17eb76f3804f514c5d6ab821b01f25f1b2b091902d2e1feaaf5dc1bec28997b592edc6e8f4fdf6e208199e148665', 2139176),
	(300, 'one format', '2027-01-10 07:47:01.713673+00', true, '\x49db3b3b177a0dd13243b931e53157a7b116bf0ac4418d3a5346fa9ddfd247be3daaa00cf7f1bbf6c0cc425a7c1db262', 9154343),
	(310, 'one set of rules', '2027-01-10 07:47:01.723844+00', true, '\xd92502089e1adc6bfc7eb7e7fd48edd4356561a472ac92ee29be8ac15b3616b1ee42506cf5e1841c8af741fa765075e5', 2060879),
	(320, 'consent has an extent', '2027-01-10 07:47:01.726581+00', true, '\xe0f2882fe8ae9307e65c62f1431eedde4c06906a0c8195b7c2c88a66ac7942973d55575f026e36e528ed9ff4b2d364de', 645439),
	(330, 'rewrite clearances', '2027-01-10 07:47:01.727851+00', true, '\xb3fdb94535e4e42b4f5e00061157bc0584c60b3d95f08cf5a1f485937de6411842d9828cc35b6a297ce10a8209396854', 2240516),
	(340, 'plan kinds', '2027-01-10 07:47:01.730767+00', true, '\x6e056fdb5dbe8b190acf361204e146b3d723bf35409a49fffd746ec124cc75d3a744ae07803f9b9316c3e1e9759644b6', 674624),
	(350, 'closed by default', '2027-01-10 07:47:01.732046+00', true, '\x7b8d736ab81ee8b96623fa67c7a23db80fa643c5817ce80663e6880b3ba7290dfe13904e6ad1ac881a12cff54667d686', 1534162),
	(360, 'mutes cover differences', '2027-01-10 07:47:01.734307+00', true, '\x94ce7db05c4e6dd0a6a460b7e41c9f1a55835b07b7562748623345dbdf25ebea33ba41328d64e4430518604661dd2034', 823592),
	(370, 'backups', '2027-01-10 07:47:01.735768+00', true, '\x55bca8c8803ac1e0308bed2b72a947ef0068f9e06f0d8a830f1902ad067203f0955c9ececa63d9403e00ef7c1fc2386c', 6469916),
	(380, 'copies', '2027-01-10 07:47:01.743093+00', true, '\xad071ee7bac72c1f926a90f8133f9319ea93598cc6280405376b3a2efc9ac23f60e96f3e26066688ac675aa5c18d648a', 3252781),
	(390, 'pools', '2027-01-10 07:47:01.747046+00', true, '\xb2b64d3438475cba4ba33b6faac3015a625aeaf7c6414eb61a25eaa8278c6bc9757797bff67bcf99f0a611590b715bfd', 4385283),
	(400, 'latest looks', '2027-01-10 07:47:01.752215+00', true, '\xc22a2727025f85c13a6cf77a4c238afa3e08e65371ac1fc462731db7437087ef0ededf4e5351fa90c591ce9f1fa511e3', 3220852),
	(410, 'key reports', '2027-01-10 07:47:01.756172+00', true, '\x0eb6ae1b396e5e0c14ba46c95e609b0d706bdf5490ccda2ea794bc7f219d75a0a28b6fa821f89556def63660667d1d49', 2034279),
	(411, 'webhook formats', '2027-01-10 07:47:01.758912+00', true, '\x20b7e310bd19aff134bd2597f41eef56e070af45b5d96aea5721e76964a301e23fa3211af27bec6298e81b00a921659a', 864318),
	(420, 'outdated haproxies', '2027-01-10 07:47:01.760503+00', true, '\x9226b4781d1c5553a1d6a0cca437f4ac5e7a127efaffe38c640055133d78c43886d62e8126f2d6e2e6aa1514faabc418', 1264848);


--
-- Data for Name: ambiguous_names; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.ambiguous_names VALUES
	('01a2fe90-ee63-779c-990c-cdd0c65f94a8', '2027-01-10 07:48:01.873391+00'),
	('01a2fe91-6404-72f6-a638-9964cd551ab6', '2027-01-10 07:48:01.873409+00');


--
-- Data for Name: audit; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.audit VALUES
	('01a2fe90-a4a8-73d8-a3cf-89d406efb31c', '2027-01-10 07:47:01.930485+00', '2027-01-10 07:47:01.930485+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/credentials', NULL, NULL, NULL, 'done', 201, NULL, '01a2fe90-a49e-72f9-895d-597274ef5909'),
	('01a2fe90-a4b6-7691-b2ba-2871b64b0843', '2027-01-10 07:47:01.945337+00', '2027-01-10 07:47:01.945337+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/webhooks', NULL, NULL, NULL, 'done', 201, NULL, '01a2fe90-a4ad-7676-ae1d-ff9cc4fb62ab'),
	('01a2fe90-a4bc-753e-93de-0b98fad23076', '2027-01-10 07:47:01.951547+00', '2027-01-10 07:47:01.951547+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/webhooks', NULL, NULL, NULL, 'done', 201, NULL, '01a2fe90-a4b8-73e8-a349-2a2e59b73909'),
	('01a2fe90-a4c4-72b8-b77f-d17b338d5b43', '2027-01-10 07:47:01.959467+00', '2027-01-10 07:47:01.959467+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/session-codes', NULL, NULL, NULL, 'done', 201, NULL, '01a2fe90-a4c1-74d6-871d-efaa2e9579e6'),
	('01a2fe90-a4cd-73df-b400-3809f46ac68b', '2027-01-10 07:47:01.968903+00', '2027-01-10 07:47:01.968903+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/tokens', NULL, NULL, NULL, 'done', 201, NULL, '01a2fe90-a4c5-7444-a62f-31e95727a54c'),
	('01a2fe90-a55e-70ef-99ec-305d4dd7021c', '2027-01-10 07:47:02.113419+00', '2027-01-10 07:47:02.113419+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies', 'retired', '01a2fe90-a526-703f-a5aa-70d7e4a9fb7b', '01a2fe90-a533-76f0-a3be-15d9907cea49', 'done', 202, NULL, '01a2fe90-a50c-7716-b805-5127c5782d29'),
	('01a2fe90-de65-7160-ab9d-e8682d86734c', '2027-01-10 07:47:16.71438+00', '2027-01-10 07:47:16.714381+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'DELETE', '/v1/topologies/retired', 'retired', '01a2fe90-a526-703f-a5aa-70d7e4a9fb7b', NULL, 'done', 204, NULL, '01a2fe90-de52-749e-9534-d4ba2f3cdcb4'),
	('01a2fe90-de83-7305-a617-abbea7303563', '2027-01-10 07:47:16.745248+00', '2027-01-10 07:47:16.745249+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'PATCH', '/v1/nodes/01a2fe90-a536-7502-9a1f-6ce8be5fd18e', NULL, NULL, NULL, 'done', 200, NULL, '01a2fe90-de76-75d4-be41-db0c239c04ba'),
	('01a2fe90-df09-7553-904d-45cd975a118f', '2027-01-10 07:47:16.880382+00', '2027-01-10 07:47:16.880383+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies', 'cache', '01a2fe90-deee-76b0-97b1-96a5a3f43dec', '01a2fe90-def9-76cc-94ba-84729a29d89e', 'done', 202, NULL, '01a2fe90-ded8-7700-8db7-3e50b623d69b'),
	('01a2fe90-e059-72b8-94e0-57cba94cea82', '2027-01-10 07:47:17.216075+00', '2027-01-10 07:47:17.216075+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'PUT', '/v1/topologies/cache', 'cache', '01a2fe90-deee-76b0-97b1-96a5a3f43dec', '01a2fe90-e044-7494-91f4-23fc3b2bfba7', 'done', 202, NULL, '01a2fe90-e014-7250-bd53-b4b4e1ef96f6'),
	('01a2fe90-e13d-7114-b302-940720a756aa', '2027-01-10 07:47:17.438719+00', '2027-01-10 07:47:17.438719+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies/cache/plans', 'cache', '01a2fe90-deee-76b0-97b1-96a5a3f43dec', '01a2fe90-e122-76b6-bd25-356fd4cea131', 'done', 202, NULL, '01a2fe90-e0fd-70cf-a1e2-bafbb5b14161'),
	('01a2fe90-ed0c-7563-8f4c-fffdf6f178b4', '2027-01-10 07:47:20.46522+00', '2027-01-10 07:47:20.465221+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies/cache/plans', 'cache', '01a2fe90-deee-76b0-97b1-96a5a3f43dec', '01a2fe90-ecfd-736b-9846-5b76bf2b2efe', 'done', 202, NULL, '01a2fe90-ec9d-72d7-8a7c-ecd8834085a0'),
	('01a2fe90-ee80-704f-9933-7099432abf9f', '2027-01-10 07:47:20.837305+00', '2027-01-10 07:47:20.837305+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies', 'queue', '01a2fe90-ee63-779c-990c-cdd0c65f94a8', '01a2fe90-ee6f-74ab-a3ce-292e34fd474f', 'done', 202, NULL, '01a2fe90-ee3c-7669-8ece-8feb2f529bf0'),
	('01a2fe90-f060-731c-bbd2-0efbed22e9f9', '2027-01-10 07:47:21.326994+00', '2027-01-10 07:47:21.326996+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies', 'legacy', '01a2fe90-f039-753a-abf3-69a746cd8e6e', '01a2fe90-f043-7077-bb84-6456896edcb8', 'done', 202, NULL, '01a2fe90-f022-722b-8dd3-fb4254aa7a2a'),
	('01a2fe90-f1f8-753f-9840-752c0409d661', '2027-01-10 07:47:21.723199+00', '2027-01-10 07:47:21.7232+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies/legacy/plans', 'legacy', '01a2fe90-f039-753a-abf3-69a746cd8e6e', '01a2fe90-f1eb-73f6-81fe-ac0b462c274a', 'done', 202, NULL, '01a2fe90-f1a3-72d4-bf38-dca605252705'),
	('01a2fe90-f265-768a-b1d5-191957124376', '2027-01-10 07:47:21.832866+00', '2027-01-10 07:47:21.832866+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies/queue/plans', 'queue', '01a2fe90-ee63-779c-990c-cdd0c65f94a8', '01a2fe90-f24f-72fc-a611-c51a4797cb76', 'done', 202, NULL, '01a2fe90-f201-7100-8b6d-134fcaf813bc'),
	('01a2fe91-28ae-736d-9d96-ca4a86601173', '2027-01-10 07:47:35.727375+00', '2027-01-10 07:47:35.727376+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies/queue/findings/01a2fe91-2842-71cd-9c40-f4ff14722e11/mute', 'queue', '01a2fe90-ee63-779c-990c-cdd0c65f94a8', NULL, 'done', 200, NULL, '01a2fe91-2867-7643-b35c-72eb97732c17'),
	('01a2fe91-2cc7-7386-b0a6-80709cce37fa', '2027-01-10 07:47:36.776518+00', '2027-01-10 07:47:36.776519+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies', 'orders', '01a2fe91-2c5d-7386-9f5b-152b00013349', '01a2fe91-2c7d-7392-97d9-169dd3f8b40f', 'done', 202, NULL, '01a2fe91-2c1c-7474-9d8f-d01ffd6c05b8'),
	('01a2fe91-38a7-7092-9416-a7285df350c0', '2027-01-10 07:47:39.816757+00', '2027-01-10 07:47:39.816758+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies/orders/plans', 'orders', '01a2fe91-2c5d-7386-9f5b-152b00013349', '01a2fe91-3866-74b3-b06d-e509a4511806', 'done', 202, NULL, '01a2fe91-37bc-7181-bad7-a20b9d784956'),
	('01a2fe91-3e64-761e-8b31-550fe695ba21', '2027-01-10 07:47:41.286858+00', '2027-01-10 07:47:41.286859+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies/orders/plans', 'orders', '01a2fe91-2c5d-7386-9f5b-152b00013349', '01a2fe91-3e0a-754c-971c-1a1101b26221', 'done', 202, NULL, '01a2fe91-3c92-758f-86cf-c7815c3ccd21'),
	('01a2fe91-4f9b-7232-99da-ff39b4e4cbc4', '2027-01-10 07:47:45.692043+00', '2027-01-10 07:47:45.692044+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies/orders/plans', 'orders', '01a2fe91-2c5d-7386-9f5b-152b00013349', '01a2fe91-4f6a-702c-9adf-5b6433b8920d', 'done', 202, NULL, '01a2fe91-4d17-70f4-97ef-ac5141deb8fd'),
	('01a2fe91-5122-7638-8890-a98b47a7153c', '2027-01-10 07:47:46.083635+00', '2027-01-10 07:47:46.083635+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies/orders/plans', 'orders', '01a2fe91-2c5d-7386-9f5b-152b00013349', '01a2fe91-50fc-756d-9fde-0f2d1730baf1', 'done', 202, NULL, '01a2fe91-4fc4-779d-a6b9-72ef31c8b35b'),
	('01a2fe91-533e-72c3-9c02-7fdc682b9843', '2027-01-10 07:47:46.623889+00', '2027-01-10 07:47:46.62389+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies', 'sessions', '01a2fe91-52de-74e4-81f0-957d908bd434', '01a2fe91-52f6-7251-a7c1-40e179f83cb5', 'done', 202, NULL, '01a2fe91-5276-75bc-ae9e-c3f630abccf4'),
	('01a2fe91-57a7-771d-9eb0-f85b47c6bea5', '2027-01-10 07:47:47.753497+00', '2027-01-10 07:47:47.753499+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'PUT', '/v1/topologies/sessions', 'sessions', '01a2fe91-52de-74e4-81f0-957d908bd434', '01a2fe91-5769-76e9-bb0a-000a76cc9513', 'done', 202, NULL, '01a2fe91-5694-76d5-9224-052f1adae57d'),
	('01a2fe91-5a4f-7710-ac70-bae0ceafd975', '2027-01-10 07:47:48.445149+00', '2027-01-10 07:47:48.44515+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies/sessions/plans', 'sessions', '01a2fe91-52de-74e4-81f0-957d908bd434', '01a2fe91-5a0b-7138-9d32-0b9efac139d8', 'done', 202, NULL, '01a2fe91-5996-7170-8cb0-4650d1de4cc5'),
	('01a2fe91-5b24-725e-9421-a53be7543d5a', '2027-01-10 07:47:48.657917+00', '2027-01-10 07:47:48.657917+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies/sessions/plans', 'sessions', '01a2fe91-52de-74e4-81f0-957d908bd434', '01a2fe91-5b00-773b-a47c-dc3c9a01cee7', 'done', 202, NULL, '01a2fe91-5a55-70ae-bfde-10a3a0a468d7'),
	('01a2fe91-5c09-776a-a656-eecf2b292954', '2027-01-10 07:47:48.874702+00', '2027-01-10 07:47:48.874703+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies/sessions/plans', 'sessions', '01a2fe91-52de-74e4-81f0-957d908bd434', '01a2fe91-5bdd-725c-a333-8ea1a63bf7bc', 'done', 202, NULL, '01a2fe91-5b35-73ba-ac4d-abf9678911fa'),
	('01a2fe91-5df2-70aa-b28a-45f2ac01962f', '2027-01-10 07:47:49.365504+00', '2027-01-10 07:47:49.365505+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies/sessions/plans', 'sessions', '01a2fe91-52de-74e4-81f0-957d908bd434', '01a2fe91-5d72-7076-aa36-1df3941667cc', 'done', 202, NULL, '01a2fe91-5c0e-72ac-92e6-0245de963a2b'),
	('01a2fe91-5eb8-7029-b1ae-b1fc9f4cb169', '2027-01-10 07:47:49.563842+00', '2027-01-10 07:47:49.563842+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies/sessions/plans', 'sessions', '01a2fe91-52de-74e4-81f0-957d908bd434', '01a2fe91-5e95-75ad-b1c2-a19379d0e73f', 'done', 202, NULL, '01a2fe91-5df5-76f1-bc68-b98b18506919'),
	('01a2fe91-5f96-70c3-9f37-0dc2fd76cb29', '2027-01-10 07:47:49.783748+00', '2027-01-10 07:47:49.783749+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies/sessions/plans', 'sessions', '01a2fe91-52de-74e4-81f0-957d908bd434', '01a2fe91-5f46-773c-bb93-c7c0ef7e4110', 'done', 202, NULL, '01a2fe91-5ec6-7185-9c6e-4fc6bf811374'),
	('01a2fe91-6186-747d-87e6-60d88eb40d75', '2027-01-10 07:47:50.280152+00', '2027-01-10 07:47:50.280154+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies/sessions/plans', 'sessions', '01a2fe91-52de-74e4-81f0-957d908bd434', '01a2fe91-60d3-734d-b2fa-fbaae4dc56c2', 'done', 202, NULL, '01a2fe91-601f-7019-95b2-2a5afb82916a'),
	('01a2fe91-64de-77c9-a488-c3d473257160', '2027-01-10 07:47:51.135896+00', '2027-01-10 07:47:51.135897+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies', 'carts', '01a2fe91-6404-72f6-a638-9964cd551ab6', '01a2fe91-6441-7484-a225-bb3cd46a1f20', 'done', 202, NULL, '01a2fe91-63b6-73cd-a156-b16837db68b8'),
	('01a2fe91-7955-7370-8a50-9aebf46a751f', '2027-01-10 07:47:56.374592+00', '2027-01-10 07:47:56.374593+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies/carts/plans', 'carts', '01a2fe91-6404-72f6-a638-9964cd551ab6', '01a2fe91-7944-71a6-aaa5-88aae70b79eb', 'done', 202, NULL, '01a2fe91-78ca-7259-8efd-8966c2e556dc'),
	('01a2fe91-7a0a-713d-9407-d8ee2a78a07d', '2027-01-10 07:47:56.555232+00', '2027-01-10 07:47:56.555232+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies/carts/plans', 'carts', '01a2fe91-6404-72f6-a638-9964cd551ab6', '01a2fe91-79e9-72b4-9f07-bce139830198', 'done', 202, NULL, '01a2fe91-7960-70c9-9338-bb5ff111c1a0'),
	('01a2fe91-7b0c-736f-8143-3d39c2ea1780', '2027-01-10 07:47:56.813577+00', '2027-01-10 07:47:56.813577+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/rollouts', NULL, NULL, NULL, 'done', 202, NULL, '01a2fe91-7a1a-72ed-b13c-a5e10759b62e'),
	('01a2fe91-8224-76d0-9b39-90a3ef0ea22d', '2027-01-10 07:47:58.629316+00', '2027-01-10 07:47:58.629317+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/rollouts', NULL, NULL, NULL, 'done', 202, NULL, '01a2fe91-81c2-7149-bede-b88c7a28b06c'),
	('01a2fe91-82ac-76ac-b70c-04f2755542b4', '2027-01-10 07:47:58.765317+00', '2027-01-10 07:47:58.765317+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies', 'ledger', '01a2fe91-8277-7181-979a-4fb18b44eca0', '01a2fe91-827e-70c1-9cf8-01fd990930d7', 'done', 202, NULL, '01a2fe91-8262-72af-a828-2f769a1df12e'),
	('01a2fe91-869a-76c4-b282-739bf34551a1', '2027-01-10 07:47:59.771124+00', '2027-01-10 07:47:59.771125+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies/ledger/backups', 'ledger', '01a2fe91-8277-7181-979a-4fb18b44eca0', NULL, 'done', 202, NULL, '01a2fe91-8684-767b-a769-f461865de4f8'),
	('01a2fe91-a07e-7228-b71e-9e63afc27140', '2027-01-10 07:48:06.401372+00', '2027-01-10 07:48:06.401374+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/nodes', NULL, NULL, NULL, 'done', 201, NULL, '01a2fe91-a06c-70e9-8c94-33e71285475d'),
	('01a2fe91-a09e-76d7-a26a-b8e5630f15d9', '2027-01-10 07:48:06.433624+00', '2027-01-10 07:48:06.433625+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/nodes', NULL, NULL, NULL, 'done', 201, NULL, '01a2fe91-a082-7238-8772-87f8f0e07c3b'),
	('01a2fe91-930b-74f7-b6d9-1c10e9bbbecd', '2027-01-10 07:48:02.959958+00', '2027-01-10 07:48:02.959959+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies/ledger/plans', 'ledger', '01a2fe91-8277-7181-979a-4fb18b44eca0', '01a2fe91-92f6-7362-9d00-a8eb7956b55b', 'done', 202, NULL, '01a2fe91-92c3-71e2-8477-0bbb1d2cd97a'),
	('01a2fe91-949b-738f-92a2-155dd71dc100', '2027-01-10 07:48:03.359863+00', '2027-01-10 07:48:03.359863+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies/ledger/key-reports', 'ledger', '01a2fe91-8277-7181-979a-4fb18b44eca0', NULL, 'done', 202, NULL, '01a2fe91-9487-7445-b558-70f8e54ebb24'),
	('01a2fe91-9516-75d5-901e-c0a07e743bda', '2027-01-10 07:48:03.480785+00', '2027-01-10 07:48:03.480786+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies', 'mirror', '01a2fe91-94f7-731b-8cd5-9a11915331df', '01a2fe91-94fd-70ea-8323-d5f0687490ea', 'done', 202, NULL, '01a2fe91-94df-7044-8632-7cefd8048dc4'),
	('01a2fe91-95ef-74ed-b89e-481189a15c88', '2027-01-10 07:48:03.697863+00', '2027-01-10 07:48:03.697863+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'PUT', '/v1/topologies/mirror', 'mirror', '01a2fe91-94f7-731b-8cd5-9a11915331df', '01a2fe91-95d8-71c2-ab48-2b041a017fbf', 'done', 202, NULL, '01a2fe91-9594-72ab-be5a-c6e475a29476'),
	('01a2fe91-9c1f-746e-8c59-2598a9f615ca', '2027-01-10 07:48:05.280741+00', '2027-01-10 07:48:05.280743+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies/mirror/comparisons', 'mirror', '01a2fe91-94f7-731b-8cd5-9a11915331df', NULL, 'done', 202, NULL, '01a2fe91-9c12-70d0-9969-9de1c8ba0345'),
	('01a2fe91-a0b9-75ce-a1b2-b55a675d3fb3', '2027-01-10 07:48:06.4586+00', '2027-01-10 07:48:06.458603+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/pools', NULL, NULL, NULL, 'done', 201, NULL, '01a2fe91-a0ac-75b0-a150-b1e42d636bc2'),
	('01a2fe91-a186-7366-ace1-b2282a78784a', '2027-01-10 07:48:06.664522+00', '2027-01-10 07:48:06.664523+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies', 'tenant', '01a2fe91-a149-76c3-9473-48cbaf15939a', '01a2fe91-a15b-7713-a304-eaa370146cd9', 'done', 202, NULL, '01a2fe91-a0d6-76b6-8180-d5e4931c0d22'),
	('01a2fe91-a698-7161-992a-a813f16284d9', '2027-01-10 07:48:07.961688+00', '2027-01-10 07:48:07.961689+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies/tenant/users', 'tenant', '01a2fe91-a149-76c3-9473-48cbaf15939a', NULL, 'done', 201, NULL, '01a2fe91-a2ce-75f4-9202-2bb823e0ea1e'),
	('01a2fe91-a81b-7731-bdc6-8aab0f5cb1a8', '2027-01-10 07:48:08.349265+00', '2027-01-10 07:48:08.349267+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies/orders/plans', 'orders', '01a2fe91-2c5d-7386-9f5b-152b00013349', '01a2fe91-a797-75ca-a52e-73b378142304', 'done', 202, NULL, '01a2fe91-a723-70b3-8a41-474c4c3eee96'),
	('01a2fe91-aa58-735f-8b6a-60aab1f8dd39', '2027-01-10 07:48:08.922358+00', '2027-01-10 07:48:08.922359+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies/orders/plans', 'orders', '01a2fe91-2c5d-7386-9f5b-152b00013349', '01a2fe91-aa36-766c-98db-eb2ddb7303d1', 'done', 202, NULL, '01a2fe91-a9fa-73f7-a8cf-4dcb3fd07c13'),
	('01a2fe91-abad-74bc-95b3-5a544019c9c3', '2027-01-10 07:48:09.262607+00', '2027-01-10 07:48:09.262607+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies/sessions/plans', 'sessions', '01a2fe91-52de-74e4-81f0-957d908bd434', '01a2fe91-ab90-7168-80ad-2eecf136f68f', 'done', 202, NULL, '01a2fe91-ab39-70b8-a628-52410d6a4999'),
	('01a2fe91-ac34-73d8-83d6-4a4debc54a53', '2027-01-10 07:48:09.397635+00', '2027-01-10 07:48:09.397636+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/plans/01a2fe91-ab90-7168-80ad-2eecf136f68f/pause', 'sessions', '01a2fe91-52de-74e4-81f0-957d908bd434', '01a2fe91-ab90-7168-80ad-2eecf136f68f', 'done', 202, NULL, '01a2fe91-ac1d-7557-a275-32d2f58bf503'),
	('01a2fe91-ad2f-70be-a35d-fda24e807b33', '2027-01-10 07:48:09.648748+00', '2027-01-10 07:48:09.648749+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies/carts/plans', 'carts', '01a2fe91-6404-72f6-a638-9964cd551ab6', '01a2fe91-ad1b-77c4-90c3-a57472500e54', 'done', 202, NULL, '01a2fe91-ace7-753d-89cb-ff4b584f1c03'),
	('01a2fe91-b3b4-7584-80bd-429de1b1a2b2', '2027-01-10 07:48:11.318318+00', '2027-01-10 07:48:11.31832+00', 1, '01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies/orders/plans', 'orders', '01a2fe91-2c5d-7386-9f5b-152b00013349', '01a2fe91-b38b-757a-af84-410557c0410e', 'done', 202, NULL, '01a2fe91-b2c3-70b0-a83a-a530d67f2f97');


--
-- Data for Name: automation; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.automation VALUES
	(true, true, 50, NULL, NULL, NULL);


--
-- Data for Name: backups; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.backups VALUES
	('01a2fe91-8547-7330-8a92-14e7ebb6c651', '01a2fe91-8277-7181-979a-4fb18b44eca0', 'local', '{"id": "01a2fe91-8547-7330-8a92-14e7ebb6c651", "kind": "scheduled", "plan": null, "error": null, "state": "succeeded", "origin": {"id": "01a2fe91-8277-7181-979a-4fb18b44eca0", "name": "ledger", "labels": {"team": "web"}}, "reason": null, "shards": [{"node": "127.0.0.1:11028", "bytes": 172, "index": 0, "shard": "02d3e84d-06f1-5c96-bcf4-20d0020cb516", "slots": null, "object": "backups/01a2fe91-8547-7330-8a92-14e7ebb6c651/shard-0-1.rdb.zst.age", "modules": [], "version": "Redis 7.0.15", "contents": {"keys": 0, "format": 10, "features": [], "highest_database": 0}, "position": {"offset": 0, "history": "609f51ad12334d3a6827a748d2db968493adb347"}, "taken_at": "2027-01-10T07:47:59.484765870Z", "memory_bytes": 1229112, "stored_bytes": 506}], "salvage": null, "storage": {"folder": {"id": "01a2fe91-5d1e-7666-a751-6766e6ff8f77", "host": "recorded"}, "repository": "local"}, "taken_at": "2027-01-10T07:47:59.484765870Z", "expires_at": "2999-01-01T00:00:00Z", "finished_at": "2027-01-10T07:47:59.513223751Z", "verified_at": "2027-01-10T07:47:59.513223751Z", "requested_by": "reeve"}', NULL, 0),
	('01a2fe91-969a-73d8-9929-e64afefbe629', '01a2fe91-8277-7181-979a-4fb18b44eca0', 'local', '{"id": "01a2fe91-969a-73d8-9929-e64afefbe629", "kind": "scheduled", "plan": null, "error": null, "state": "succeeded", "origin": {"id": "01a2fe91-8277-7181-979a-4fb18b44eca0", "name": "ledger", "labels": {"team": "web"}}, "reason": null, "shards": [{"node": "127.0.0.1:11028", "bytes": 205, "index": 0, "shard": "02d3e84d-06f1-5c96-bcf4-20d0020cb516", "slots": null, "object": "backups/01a2fe91-969a-73d8-9929-e64afefbe629/shard-0-1.rdb.zst.age", "modules": [], "version": "Redis 7.0.15", "contents": {"keys": 2, "format": 10, "features": [], "highest_database": 0}, "position": {"offset": 484, "history": "609f51ad12334d3a6827a748d2db968493adb347"}, "taken_at": "2027-01-10T07:48:04.003466865Z", "memory_bytes": 1651068, "stored_bytes": 509}], "salvage": null, "storage": {"folder": {"id": "01a2fe91-5d1e-7666-a751-6766e6ff8f77", "host": "recorded"}, "repository": "local"}, "taken_at": "2027-01-10T07:48:04.003466865Z", "expires_at": "2999-01-01T00:00:00Z", "finished_at": "2027-01-10T07:48:04.024385038Z", "verified_at": "2027-01-10T07:48:04.024385038Z", "requested_by": "reeve"}', NULL, 0),
	('01a2fe91-868a-766b-99c9-0cf1a858bbd0', '01a2fe91-8277-7181-979a-4fb18b44eca0', 'local', '{"id": "01a2fe91-868a-766b-99c9-0cf1a858bbd0", "kind": "manual", "plan": null, "error": null, "state": "succeeded", "origin": {"id": "01a2fe91-8277-7181-979a-4fb18b44eca0", "name": "ledger", "labels": {"team": "web"}}, "reason": null, "shards": [{"node": "127.0.0.1:11028", "bytes": 204, "index": 0, "shard": "02d3e84d-06f1-5c96-bcf4-20d0020cb516", "slots": null, "object": "backups/01a2fe91-868a-766b-99c9-0cf1a858bbd0/shard-0-1.rdb.zst.age", "modules": [], "version": "Redis 7.0.15", "contents": {"keys": 2, "format": 10, "features": [], "highest_database": 0}, "position": {"offset": 95, "history": "609f51ad12334d3a6827a748d2db968493adb347"}, "taken_at": "2027-01-10T07:47:59.798610053Z", "memory_bytes": 1229112, "stored_bytes": 547}], "salvage": null, "storage": {"folder": {"id": "01a2fe91-5d1e-7666-a751-6766e6ff8f77", "host": "recorded"}, "repository": "local"}, "taken_at": "2027-01-10T07:47:59.798610053Z", "expires_at": "2999-01-01T00:00:00Z", "finished_at": "2027-01-10T07:47:59.813142918Z", "verified_at": "2027-01-10T07:47:59.813142918Z", "requested_by": "admin"}', NULL, 0),
	('01a2fe91-9382-7337-9f6e-a2e1b5a4b57b', '01a2fe91-8277-7181-979a-4fb18b44eca0', 'local', '{"id": "01a2fe91-9382-7337-9f6e-a2e1b5a4b57b", "kind": "safety", "plan": "01a2fe91-92f6-7362-9d00-a8eb7956b55b", "error": null, "state": "succeeded", "origin": {"id": "01a2fe91-8277-7181-979a-4fb18b44eca0", "name": "ledger", "labels": {"team": "web"}}, "reason": "before: Restore the manual backup of ledger at 2027-01-10T07:47:59Z (keys: 2)", "shards": [{"node": "127.0.0.1:11028", "bytes": 196, "index": 0, "shard": "02d3e84d-06f1-5c96-bcf4-20d0020cb516", "slots": null, "object": "backups/01a2fe91-9382-7337-9f6e-a2e1b5a4b57b/shard-0-1.rdb.zst.age", "modules": [], "version": "Redis 7.0.15", "contents": {"keys": 1, "format": 10, "features": [], "highest_database": 0}, "position": {"offset": 177, "history": "609f51ad12334d3a6827a748d2db968493adb347"}, "taken_at": "2027-01-10T07:48:03.082088638Z", "memory_bytes": 1519780, "stored_bytes": 555}], "salvage": null, "storage": {"folder": {"id": "01a2fe91-5d1e-7666-a751-6766e6ff8f77", "host": "recorded"}, "repository": "local"}, "taken_at": "2027-01-10T07:48:03.082088638Z", "expires_at": "2999-01-01T00:00:00Z", "finished_at": "2027-01-10T07:48:03.090886814Z", "verified_at": "2027-01-10T07:48:03.090886814Z", "requested_by": "reeve"}', NULL, 0);


--
-- Data for Name: comparisons; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.comparisons VALUES
	('01a2fe91-9c18-76b6-93e9-87e1b2a40524', '01a2fe91-94f7-731b-8cd5-9a11915331df', '2027-01-10 07:48:05.274766+00', '2027-01-10 07:48:06.2521+00', '{"keys": 2, "equal": 2, "missing": 0, "surplus": 0, "examples": [], "different": 0}', NULL);


--
-- Data for Name: copies; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.copies VALUES
	('01a2fe91-94f7-731b-8cd5-9a11915331df', '{"keys": 2, "error": null, "since": "2027-01-10T07:48:05.247961540Z", "state": "following", "asked_at": "2027-01-10T07:48:03.665551886Z", "is_whole": true, "lag_bytes": 0, "cross_slot": [], "current_at": "2027-01-10T07:48:10.374321023Z", "is_by_scan": false, "lag_seconds": 0.0, "source_keys": 2}', '2027-01-10 07:48:11.372568+00');


--
-- Data for Name: credentials; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.credentials VALUES
	('sessions', NULL, '\xca946049ec90d5dd3b2a3536', '\xdb8e71234eb200f267e781e0cd49adef2834ace660af3e3cc8e15eca46fdcb37fcc0cf31aff88b45d5e0837932ceb0', '2027-01-10 07:47:01.925162+00', NULL, '{127.0.0.0/16}', NULL, NULL, NULL, false),
	('tenant-default-ce808e49', 'default', '\xe726837be367667ff47f6541', '\x3381e5f77412dd6efd92a9eba661b61e02f3489d25f52c1fc5fbca688c59e321b3ea1556a9c3d37efd66d390623660733330b2d80ed9bb51fcede26a423f0d9a', '2027-01-10 07:48:06.509534+00', NULL, '{127.0.0.0/16}', NULL, NULL, NULL, false),
	('tenant-app-a2238a12', 'app', '\xc306d6ef667ceb1bd669bcea', '\xf3017bb8f4be6e66ed730de109df9a10e9ac10bb73ead9298d024deeaff14df20f29da8cbe526f920d6579247e364613a531129608dba706dea3fcb395ad9d1b', '2027-01-10 07:48:07.000782+00', NULL, '{127.0.0.0/16}', NULL, NULL, NULL, false);


--
-- Data for Name: decisions; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.decisions VALUES
	('01a2fe90-ec96-772d-8f6e-b8b936f0570b', '01a2fe90-deee-76b0-97b1-96a5a3f43dec', '2027-01-10 07:47:20.343201+00', 'would_act', NULL, '{"why": "127.0.0.1:11006 has restarted without its keys, and 127.0.0.1:11007 is the fittest of its replicas", "shard": "ff697a83-a00f-5e30-a2c8-75a7fcbc88e3", "since": "2027-01-10T07:47:20.316209430Z", "suspect": "127.0.0.1:11006", "verdict": "would_act", "evidence": [{"at": "2027-01-10T07:47:20.316254515Z", "by": "reeve recorded:27348", "saw": "sees that it has restarted without its keys", "says": "dead"}], "candidates": [{"why": "takes over", "node": "127.0.0.1:11007", "zone": "b", "offset": 53, "eligible": true, "priority": 100}]}'),
	('01a2fe90-fd5a-7086-ba23-1a291335c0ab', '01a2fe90-ee63-779c-990c-cdd0c65f94a8', '2027-01-10 07:47:24.635075+00', 'acted', '01a2fe90-fd54-738f-8947-4c7446ca1f13', '{"why": "127.0.0.1:11009 is gone, and 127.0.0.1:11008 is the fittest of its replicas", "shard": "95457cd4-6447-5a94-9aae-dd850a0f2551", "since": "2027-01-10T07:47:23.537267253Z", "suspect": "127.0.0.1:11009", "verdict": "acted", "evidence": [{"at": "2027-01-10T07:47:24.555931313Z", "by": "reeve recorded:27499", "saw": "cannot connect to it (connection refused)", "says": "dead"}, {"at": "2027-01-10T07:47:23.613445Z", "by": "reeve recorded:27348", "saw": "finds nothing that listens there", "says": "dead"}, {"at": "2027-01-10T07:47:24.553887125Z", "by": "127.0.0.1:11008", "saw": "has lost its connection to it", "says": "dead"}, {"at": "2027-01-10T07:47:24.551277628Z", "by": "127.0.0.1:11010", "saw": "has lost its connection to it", "says": "dead"}], "candidates": [{"why": "takes over", "node": "127.0.0.1:11008", "zone": "a", "offset": 3534, "eligible": true, "priority": 100}, {"why": null, "node": "127.0.0.1:11010", "zone": "c", "offset": 3534, "eligible": true, "priority": 100}], "possibly_lost": {"bytes": 0, "seconds": 1}}'),
	('01a2fe91-0057-7173-bc78-ca7ae7221076', '01a2fe90-f039-753a-abf3-69a746cd8e6e', '2027-01-10 07:47:25.400159+00', 'would_act', NULL, '{"why": "127.0.0.1:11011 is gone, and 127.0.0.1:11012 is the fittest of its replicas", "shard": "40b4d05d-31f2-506c-a4ee-6e5cf10d8632", "since": "2027-01-10T07:47:24.351035894Z", "suspect": "127.0.0.1:11011", "verdict": "would_act", "evidence": [{"at": "2027-01-10T07:47:25.391351891Z", "by": "reeve recorded:27499", "saw": "cannot connect to it (connection refused)", "says": "dead"}, {"at": "2027-01-10T07:47:24.421599Z", "by": "reeve recorded:27348", "saw": "finds nothing that listens there", "says": "dead"}, {"at": "2027-01-10T07:47:25.382633394Z", "by": "127.0.0.1:11012", "saw": "has lost its connection to it", "says": "dead"}], "candidates": [{"why": "takes over", "node": "127.0.0.1:11012", "zone": "b", "offset": 0, "eligible": true, "priority": 100}], "possibly_lost": {"bytes": 0, "seconds": 1}}'),
	('01a2fe91-2a79-77aa-8ac2-eb566b891e90', '01a2fe90-f039-753a-abf3-69a746cd8e6e', '2027-01-10 07:47:36.1862+00', 'refused', NULL, '{"why": "nobody can take over: 127.0.0.1:11012 holds no keys, while others have or had some", "shard": "40b4d05d-31f2-506c-a4ee-6e5cf10d8632", "since": "2027-01-10T07:47:24.351035894Z", "suspect": "127.0.0.1:11011", "verdict": "refused", "evidence": [{"at": "2027-01-10T07:47:36.147986990Z", "by": "reeve recorded:27348", "saw": "cannot connect to it (connection refused)", "says": "dead"}, {"at": "2027-01-10T07:47:36.125886815Z", "by": "127.0.0.1:11012", "saw": "has lost its connection to it", "says": "dead"}], "candidates": [{"why": "holds no keys, while others have or had some", "node": "127.0.0.1:11012", "zone": "b", "offset": 0, "eligible": false, "priority": 100}]}');


--
-- Data for Name: deleted_events; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.deleted_events VALUES
	('', false, 1, '2027-01-10 07:47:02.080832+00');


--
-- Data for Name: deliveries; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.deliveries OVERRIDING SYSTEM VALUE VALUES
	('6abd3655-4027-403a-becc-f77083227c58', 3, '01a2fe90-a4ba-7792-99ae-d8b66bc0e34e', 154, 'finding.muted', 'pending', '[{"at": "2027-01-10T07:47:35.713501588Z", "error": "127.0.0.1:11002: Connection refused (os error 111)", "status": null, "duration_ms": 2}, {"at": "2027-01-10T07:47:41.261629710Z", "error": "127.0.0.1:11002: Connection refused (os error 111)", "status": null, "duration_ms": 9}]', 2, 2, '2999-01-01 00:00:00+00', '2027-01-10 07:47:35.70316+00', NULL, NULL),
	('9f5d3fcb-b82f-40db-8ce6-880755c22ec4', 1, '01a2fe90-a4af-75f1-bcd9-9e06161ea9a1', 26, 'topology.deleted', 'pending', '[{"at": "2027-01-10T07:47:16.716061561Z", "error": "127.0.0.1:11002: Connection refused (os error 111)", "status": null, "duration_ms": 2}, {"at": "2027-01-10T07:47:22.163847626Z", "error": "127.0.0.1:11002: Connection refused (os error 111)", "status": null, "duration_ms": 2}, {"at": "2027-01-10T07:47:56.067158556Z", "error": "127.0.0.1:11002: Connection refused (os error 111)", "status": null, "duration_ms": 0}]', 3, 3, '2999-01-01 00:00:00+00', '2027-01-10 07:47:16.700305+00', NULL, NULL),
	('6988b20d-de05-408b-8cc2-ab9c6416fc11', 4, '01a2fe90-a4ba-7792-99ae-d8b66bc0e34e', 390, 'finding.opened', 'pending', '[{"at": "2027-01-10T07:48:07.346323596Z", "error": "127.0.0.1:11002: Connection refused (os error 111)", "status": null, "duration_ms": 2}]', 1, 1, '2999-01-01 00:00:00+00', '2027-01-10 07:48:07.338841+00', NULL, NULL),
	('dedc725b-f802-4bf7-9912-444e53278558', 2, '01a2fe90-a4ba-7792-99ae-d8b66bc0e34e', 153, 'finding.opened', 'pending', '[{"at": "2027-01-10T07:47:35.640024220Z", "error": "127.0.0.1:11002: Connection refused (os error 111)", "status": null, "duration_ms": 6}, {"at": "2027-01-10T07:47:40.710775838Z", "error": "127.0.0.1:11002: Connection refused (os error 111)", "status": null, "duration_ms": 15}, {"at": "2027-01-10T07:48:11.338533624Z", "error": "127.0.0.1:11002: Connection refused (os error 111)", "status": null, "duration_ms": 7}]', 3, 3, '2999-01-01 00:00:00+00', '2027-01-10 07:47:35.631485+00', NULL, NULL);


--
-- Data for Name: drills; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.drills VALUES
	('01a2fe90-f24f-72fc-a611-c51a4797cb76', '01a2fe90-ee63-779c-990c-cdd0c65f94a8', '2027-01-10 07:47:21.941426+00', '2027-01-10 07:47:22.178281+00', '{"kind": "hand_over", "shard": "95457cd4-6447-5a94-9aae-dd850a0f2551", "outcome": "taken_over", "measured": {"errors": {"READONLY": 1}, "writes": 33, "lost_writes": 0, "unavailable_ms": 21}, "foretold_ms": {"at_most": 20, "at_least": 5}, "new_primary": "127.0.0.1:11009", "old_primary": "127.0.0.1:11008"}');


--
-- Data for Name: events; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.events VALUES
	(2, NULL, NULL, NULL, 'node.registered', '2027-01-10 07:47:02.081175+00', '{"node": "01a2fe90-a538-723e-92d8-283670566d06", "zone": "b", "address": "127.0.0.1:11005"}', NULL, 'admin'),
	(3, 1, '01a2fe90-a526-703f-a5aa-70d7e4a9fb7b', 'retired', 'topology.created', '2027-01-10 07:47:02.08396+00', '{"mode": "replication", "labels": {}, "version": 1}', NULL, 'admin'),
	(4, 2, '01a2fe90-a526-703f-a5aa-70d7e4a9fb7b', 'retired', 'plan.proposed', '2027-01-10 07:47:02.083986+00', '{"intent": "create", "reason": null, "to_version": 1, "steps_total": 5, "from_version": 0}', '01a2fe90-a533-76f0-a3be-15d9907cea49', 'admin'),
	(5, 3, '01a2fe90-a526-703f-a5aa-70d7e4a9fb7b', 'retired', 'plan.queued', '2027-01-10 07:47:02.083994+00', '{}', '01a2fe90-a533-76f0-a3be-15d9907cea49', 'admin'),
	(6, 4, '01a2fe90-a526-703f-a5aa-70d7e4a9fb7b', 'retired', 'node.up', '2027-01-10 07:47:02.170163+00', '{"node": "127.0.0.1:11004"}', NULL, 'reeve'),
	(7, 5, '01a2fe90-a526-703f-a5aa-70d7e4a9fb7b', 'retired', 'node.up', '2027-01-10 07:47:02.170407+00', '{"node": "127.0.0.1:11005"}', NULL, 'reeve'),
	(8, 6, '01a2fe90-a526-703f-a5aa-70d7e4a9fb7b', 'retired', 'plan.started', '2027-01-10 07:47:02.186671+00', '{}', '01a2fe90-a533-76f0-a3be-15d9907cea49', 'reeve'),
	(9, 7, '01a2fe90-a526-703f-a5aa-70d7e4a9fb7b', 'retired', 'plan.step_started', '2027-01-10 07:47:02.208506+00', '{"kind": "configure", "step": "configure:127.0.0.1:11004", "nodes": ["127.0.0.1:11004"], "title": "Set maxmemory to 64mb on 127.0.0.1:11004"}', '01a2fe90-a533-76f0-a3be-15d9907cea49', 'reeve'),
	(10, 8, '01a2fe90-a526-703f-a5aa-70d7e4a9fb7b', 'retired', 'plan.step_started', '2027-01-10 07:47:02.208579+00', '{"kind": "configure", "step": "configure:127.0.0.1:11005", "nodes": ["127.0.0.1:11005"], "title": "Set maxmemory to 64mb on 127.0.0.1:11005"}', '01a2fe90-a533-76f0-a3be-15d9907cea49', 'reeve'),
	(11, 9, '01a2fe90-a526-703f-a5aa-70d7e4a9fb7b', 'retired', 'plan.step_done', '2027-01-10 07:47:02.237758+00', '{"kind": "configure", "step": "configure:127.0.0.1:11004", "title": "Set maxmemory to 64mb on 127.0.0.1:11004", "attempts": 1}', '01a2fe90-a533-76f0-a3be-15d9907cea49', 'reeve'),
	(12, 10, '01a2fe90-a526-703f-a5aa-70d7e4a9fb7b', 'retired', 'plan.step_done', '2027-01-10 07:47:02.2378+00', '{"kind": "configure", "step": "configure:127.0.0.1:11005", "title": "Set maxmemory to 64mb on 127.0.0.1:11005", "attempts": 1}', '01a2fe90-a533-76f0-a3be-15d9907cea49', 'reeve'),
	(13, 11, '01a2fe90-a526-703f-a5aa-70d7e4a9fb7b', 'retired', 'plan.step_started', '2027-01-10 07:47:02.237808+00', '{"kind": "follow", "step": "follow:127.0.0.1:11005", "nodes": ["127.0.0.1:11005"], "title": "Make 127.0.0.1:11005 a replica of 127.0.0.1:11004"}', '01a2fe90-a533-76f0-a3be-15d9907cea49', 'reeve'),
	(14, 12, '01a2fe90-a526-703f-a5aa-70d7e4a9fb7b', 'retired', 'plan.step_done', '2027-01-10 07:47:02.26584+00', '{"kind": "follow", "step": "follow:127.0.0.1:11005", "title": "Make 127.0.0.1:11005 a replica of 127.0.0.1:11004", "attempts": 1}', '01a2fe90-a533-76f0-a3be-15d9907cea49', 'reeve'),
	(15, 13, '01a2fe90-a526-703f-a5aa-70d7e4a9fb7b', 'retired', 'plan.step_started', '2027-01-10 07:47:02.265891+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11004", "nodes": ["127.0.0.1:11004"], "title": "Write the settings of 127.0.0.1:11004 to its config file"}', '01a2fe90-a533-76f0-a3be-15d9907cea49', 'reeve'),
	(16, 14, '01a2fe90-a526-703f-a5aa-70d7e4a9fb7b', 'retired', 'plan.step_started', '2027-01-10 07:47:02.265899+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11005", "nodes": ["127.0.0.1:11005"], "title": "Write the settings of 127.0.0.1:11005 to its config file"}', '01a2fe90-a533-76f0-a3be-15d9907cea49', 'reeve'),
	(17, 15, '01a2fe90-a526-703f-a5aa-70d7e4a9fb7b', 'retired', 'plan.step_done', '2027-01-10 07:47:02.303156+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11004", "title": "Write the settings of 127.0.0.1:11004 to its config file", "attempts": 1}', '01a2fe90-a533-76f0-a3be-15d9907cea49', 'reeve'),
	(18, 16, '01a2fe90-a526-703f-a5aa-70d7e4a9fb7b', 'retired', 'plan.step_done', '2027-01-10 07:47:02.303205+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11005", "title": "Write the settings of 127.0.0.1:11005 to its config file", "attempts": 1}', '01a2fe90-a533-76f0-a3be-15d9907cea49', 'reeve'),
	(19, 17, '01a2fe90-a526-703f-a5aa-70d7e4a9fb7b', 'retired', 'plan.succeeded', '2027-01-10 07:47:02.331011+00', '{"marks_left": 0}', '01a2fe90-a533-76f0-a3be-15d9907cea49', 'reeve'),
	(20, 18, '01a2fe90-a526-703f-a5aa-70d7e4a9fb7b', 'retired', 'finding.opened', '2027-01-10 07:47:05.226335+00', '{"rule": "drift", "title": "The nodes of `retired` are not as wanted", "detail": "Set maxmemory to 64mb on 127.0.0.1:11004", "remedy": {"doc": "/docs/findings/drift", "text": "Make the nodes as the current version wants them.", "intent": {"kind": "repair"}, "actions": [{"text": "Make the nodes as the current version wants them.", "intent": {"kind": "repair"}}]}, "finding": "01a2fe90-b186-71ae-85a4-c0e0e3943f39", "subject": {}, "evidence": {"differences": [{"key": "configure:127.0.0.1:11004", "detail": "Set maxmemory to 64mb on 127.0.0.1:11004"}]}, "severity": "warning"}', NULL, 'reeve'),
	(21, 19, '01a2fe90-a526-703f-a5aa-70d7e4a9fb7b', 'retired', 'node.suspect', '2027-01-10 07:47:06.157411+00', '{"code": "unreachable", "node": "127.0.0.1:11005", "since": "2027-01-10T07:47:06.144252437Z", "message": "connection refused"}', NULL, 'reeve'),
	(22, 20, '01a2fe90-a526-703f-a5aa-70d7e4a9fb7b', 'retired', 'node.down', '2027-01-10 07:47:06.687819+00', '{"code": "unreachable", "node": "127.0.0.1:11005", "since": "2027-01-10T07:47:06.144252437Z", "message": "connection refused"}', NULL, 'reeve'),
	(23, 21, '01a2fe90-a526-703f-a5aa-70d7e4a9fb7b', 'retired', 'finding.opened', '2027-01-10 07:47:16.646731+00', '{"rule": "unreachable_node", "title": "127.0.0.1:11005 does not answer", "detail": "127.0.0.1:11005 does not answer (connection refused): start it, or correct the address or the firewall. Shard 0 has no replica that follows its primary now: should that fail too, nobody takes over", "remedy": {"doc": "/docs/findings/unreachable_node", "text": "Start 127.0.0.1:11005 again. If it is gone for good, put another node in its place. Or take it out.", "intent": {"kind": "remove_replica", "node": "127.0.0.1:11005"}, "actions": [{"text": "Start 127.0.0.1:11005 again."}, {"text": "If it is gone for good, put another node in its place.", "template": {"kind": "replace_node", "node": "127.0.0.1:11005"}}, {"text": "Or take it out.", "intent": {"kind": "remove_replica", "node": "127.0.0.1:11005"}}]}, "finding": "01a2fe90-de22-74d4-a050-bbc3150514dc", "subject": {"node": "127.0.0.1:11005"}, "evidence": {"code": "unreachable", "node": "127.0.0.1:11005", "since": "2027-01-10T07:47:06.144252437Z", "message": "connection refused"}, "severity": "warning"}', NULL, 'reeve'),
	(24, 22, '01a2fe90-a526-703f-a5aa-70d7e4a9fb7b', 'retired', 'finding.closed', '2027-01-10 07:47:16.699498+00', '{"rule": "drift", "title": "The nodes of `retired` are not as wanted", "finding": "01a2fe90-b186-71ae-85a4-c0e0e3943f39", "subject": {}, "severity": "warning", "topology_deleted": true}', NULL, 'admin'),
	(25, 23, '01a2fe90-a526-703f-a5aa-70d7e4a9fb7b', 'retired', 'finding.closed', '2027-01-10 07:47:16.699557+00', '{"rule": "unreachable_node", "title": "127.0.0.1:11005 does not answer", "finding": "01a2fe90-de22-74d4-a050-bbc3150514dc", "subject": {"node": "127.0.0.1:11005"}, "severity": "warning", "topology_deleted": true}', NULL, 'admin'),
	(26, 24, '01a2fe90-a526-703f-a5aa-70d7e4a9fb7b', 'retired', 'topology.deleted', '2027-01-10 07:47:16.699565+00', '{}', NULL, 'admin'),
	(27, NULL, NULL, NULL, 'node.registered', '2027-01-10 07:47:16.865876+00', '{"node": "01a2fe90-defb-7647-9a14-84ed2baac0bb", "zone": "a", "address": "127.0.0.1:11006"}', NULL, 'admin'),
	(28, NULL, NULL, NULL, 'node.registered', '2027-01-10 07:47:16.865919+00', '{"node": "01a2fe90-defd-73dd-a0f2-08afcb310476", "zone": "b", "address": "127.0.0.1:11007"}', NULL, 'admin'),
	(29, 1, '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', 'topology.created', '2027-01-10 07:47:16.867323+00', '{"mode": "replication", "labels": {"team": "web"}, "version": 1}', NULL, 'admin'),
	(30, 2, '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', 'plan.proposed', '2027-01-10 07:47:16.867348+00', '{"intent": "create", "reason": null, "to_version": 1, "steps_total": 6, "from_version": 0}', '01a2fe90-def9-76cc-94ba-84729a29d89e', 'admin'),
	(31, 3, '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', 'plan.queued', '2027-01-10 07:47:16.867357+00', '{}', '01a2fe90-def9-76cc-94ba-84729a29d89e', 'admin'),
	(62, NULL, NULL, NULL, 'node.suspect', '2027-01-10 07:47:19.821025+00', '{"code": "unreachable", "node": "127.0.0.1:11004", "since": "2027-01-10T07:47:19.816934188Z", "message": "no answer within 1000 ms"}', NULL, 'reeve'),
	(63, 34, '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', 'failover.detected', '2027-01-10 07:47:20.310593+00', '{"shard": "ff697a83-a00f-5e30-a2c8-75a7fcbc88e3", "failover": "c761d84d-5349-53cb-82f5-8b02100aa398", "detected_at": "2027-01-10T07:47:20.302870851Z", "detected_by": "01a2fe90-a40f-72fe-820b-07bf7b50f559", "old_primary": "127.0.0.1:11006", "last_seen_at": "2027-01-10T07:47:20.294652371Z"}', NULL, 'reeve'),
	(64, 35, '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', 'failover.failed', '2027-01-10 07:47:20.310769+00', '{"shard": "ff697a83-a00f-5e30-a2c8-75a7fcbc88e3", "reason": "primary_returned", "failover": "c761d84d-5349-53cb-82f5-8b02100aa398", "failed_at": "2027-01-10T07:47:20.302870851Z", "detected_at": "2027-01-10T07:47:20.302870851Z", "old_primary": "127.0.0.1:11006", "missing_keys": 1, "unavailable_ms": {"at_most": 958, "at_least": 0}}', NULL, 'reeve'),
	(68, 39, '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', 'plan.proposed', '2027-01-10 07:47:20.447092+00', '{"intent": "repair", "reason": "127.0.0.1:11007 has the keys that its primary has lost in a restart", "to_version": 3, "steps_total": 2, "from_version": 3}', '01a2fe90-ecfa-70b7-b89e-91c0c9fa2463', 'reeve'),
	(69, 40, '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', 'plan.queued', '2027-01-10 07:47:20.44718+00', '{}', '01a2fe90-ecfa-70b7-b89e-91c0c9fa2463', 'reeve'),
	(76, 47, '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', 'plan.succeeded', '2027-01-10 07:47:20.652569+00', '{"marks_left": 1}', '01a2fe90-ecfa-70b7-b89e-91c0c9fa2463', 'reeve'),
	(110, 11, '01a2fe90-f039-753a-abf3-69a746cd8e6e', 'legacy', 'plan.succeeded', '2027-01-10 07:47:21.591033+00', '{"marks_left": 0}', '01a2fe90-f043-7077-bb84-6456896edcb8', 'reeve'),
	(169, 11, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_done', '2027-01-10 07:47:37.059664+00', '{"kind": "set_temporary", "step": "set_temporary:127.0.0.1:11014", "title": "Set cluster-node-timeout to 500 and repl-diskless-sync-delay to 0 on 127.0.0.1:11014 for a while", "attempts": 1}', '01a2fe91-2c7d-7392-97d9-169dd3f8b40f', 'reeve'),
	(170, 12, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_done', '2027-01-10 07:47:37.059721+00', '{"kind": "set_temporary", "step": "set_temporary:127.0.0.1:11015", "title": "Set cluster-node-timeout to 500 and repl-diskless-sync-delay to 0 on 127.0.0.1:11015 for a while", "attempts": 1}', '01a2fe91-2c7d-7392-97d9-169dd3f8b40f', 'reeve'),
	(171, 13, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_done', '2027-01-10 07:47:37.059743+00', '{"kind": "set_temporary", "step": "set_temporary:127.0.0.1:11016", "title": "Set cluster-node-timeout to 500 and repl-diskless-sync-delay to 0 on 127.0.0.1:11016 for a while", "attempts": 1}', '01a2fe91-2c7d-7392-97d9-169dd3f8b40f', 'reeve'),
	(172, 14, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_started', '2027-01-10 07:47:37.059751+00', '{"kind": "claim_slots", "step": "claim_slots:127.0.0.1:11014", "nodes": ["127.0.0.1:11014"], "title": "Assign slots 0-5460 to 127.0.0.1:11014"}', '01a2fe91-2c7d-7392-97d9-169dd3f8b40f', 'reeve'),
	(173, 15, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_started', '2027-01-10 07:47:37.05976+00', '{"kind": "claim_slots", "step": "claim_slots:127.0.0.1:11015", "nodes": ["127.0.0.1:11015"], "title": "Assign slots 5461-10921 to 127.0.0.1:11015"}', '01a2fe91-2c7d-7392-97d9-169dd3f8b40f', 'reeve'),
	(174, 16, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_started', '2027-01-10 07:47:37.059768+00', '{"kind": "claim_slots", "step": "claim_slots:127.0.0.1:11016", "nodes": ["127.0.0.1:11016"], "title": "Assign slots 10922-16383 to 127.0.0.1:11016"}', '01a2fe91-2c7d-7392-97d9-169dd3f8b40f', 'reeve'),
	(200, 42, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_done', '2027-01-10 07:47:40.315739+00', '{"kind": "meet", "step": "meet:127.0.0.1:11014", "title": "Introduce 127.0.0.1:11014 to 3 other nodes", "attempts": 1}', '01a2fe91-3866-74b3-b06d-e509a4511806', 'reeve'),
	(201, 43, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_done', '2027-01-10 07:47:40.315862+00', '{"kind": "meet", "step": "meet:127.0.0.1:11017", "title": "Introduce 127.0.0.1:11017 to 2 other nodes", "attempts": 1}', '01a2fe91-3866-74b3-b06d-e509a4511806', 'reeve'),
	(202, 44, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_started', '2027-01-10 07:47:40.315879+00', '{"kind": "replicate", "step": "replicate:127.0.0.1:11017", "nodes": ["127.0.0.1:11017"], "title": "Make 127.0.0.1:11017 a replica of 127.0.0.1:11014"}', '01a2fe91-3866-74b3-b06d-e509a4511806', 'reeve'),
	(216, 58, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_done', '2027-01-10 07:47:41.715456+00', '{"kind": "meet", "step": "meet:127.0.0.1:11014", "title": "Introduce 127.0.0.1:11014 to 4 other nodes", "attempts": 1}', '01a2fe91-3e0a-754c-971c-1a1101b26221', 'reeve'),
	(217, 59, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_done', '2027-01-10 07:47:41.715532+00', '{"kind": "meet", "step": "meet:127.0.0.1:11017", "title": "Introduce 127.0.0.1:11017 to 3 other nodes", "attempts": 1}', '01a2fe91-3e0a-754c-971c-1a1101b26221', 'reeve'),
	(218, 60, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_done', '2027-01-10 07:47:41.715543+00', '{"kind": "meet", "step": "meet:127.0.0.1:11015", "title": "Introduce 127.0.0.1:11015 to 2 other nodes", "attempts": 1}', '01a2fe91-3e0a-754c-971c-1a1101b26221', 'reeve'),
	(219, 61, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_done', '2027-01-10 07:47:41.715571+00', '{"kind": "meet", "step": "meet:127.0.0.1:11016", "title": "Introduce 127.0.0.1:11016 to 127.0.0.1:11018", "attempts": 1}', '01a2fe91-3e0a-754c-971c-1a1101b26221', 'reeve'),
	(221, 63, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_done', '2027-01-10 07:47:43.894002+00', '{"kind": "move_slots", "step": "move_slots:127.0.0.1:11016:127.0.0.1:11018", "title": "Move 1366 slots from 127.0.0.1:11016 to 127.0.0.1:11018", "attempts": 1}', '01a2fe91-3e0a-754c-971c-1a1101b26221', 'reeve'),
	(222, 64, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_started', '2027-01-10 07:47:43.89411+00', '{"kind": "move_slots", "step": "move_slots:127.0.0.1:11014:127.0.0.1:11018", "nodes": ["127.0.0.1:11014", "127.0.0.1:11018"], "title": "Move 1365 slots from 127.0.0.1:11014 to 127.0.0.1:11018"}', '01a2fe91-3e0a-754c-971c-1a1101b26221', 'reeve'),
	(234, 4, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'node.up', '2027-01-10 07:47:46.723177+00', '{"node": "127.0.0.1:11019"}', NULL, 'reeve'),
	(235, 5, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'node.up', '2027-01-10 07:47:46.723253+00', '{"node": "127.0.0.1:11020"}', NULL, 'reeve'),
	(260, 30, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'plan.step_done', '2027-01-10 07:47:48.066849+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11019", "title": "Write the settings of 127.0.0.1:11019 to its config file", "attempts": 1}', '01a2fe91-5769-76e9-bb0a-000a76cc9513', 'reeve'),
	(261, 31, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'plan.step_done', '2027-01-10 07:47:48.066969+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11020", "title": "Write the settings of 127.0.0.1:11020 to its config file", "attempts": 1}', '01a2fe91-5769-76e9-bb0a-000a76cc9513', 'reeve'),
	(274, NULL, NULL, NULL, 'node.registered', '2027-01-10 07:47:51.028855+00', '{"node": "01a2fe91-6459-763c-b5b4-c966f4200b0d", "zone": "a", "address": "127.0.0.1:11022"}', NULL, 'admin'),
	(275, NULL, NULL, NULL, 'node.registered', '2027-01-10 07:47:51.02893+00', '{"node": "01a2fe91-645c-7466-a728-0e89a58cc75c", "zone": "b", "address": "127.0.0.1:11023"}', NULL, 'admin'),
	(276, NULL, NULL, NULL, 'node.registered', '2027-01-10 07:47:51.028938+00', '{"node": "01a2fe91-645d-7324-a56d-86252d39f127", "zone": "a", "address": "127.0.0.1:11024"}', NULL, 'admin'),
	(277, NULL, NULL, NULL, 'node.registered', '2027-01-10 07:47:51.028945+00', '{"node": "01a2fe91-6463-7662-ac6a-093ccc36b490", "zone": "b", "address": "127.0.0.1:11025"}', NULL, 'admin'),
	(278, NULL, NULL, NULL, 'node.registered', '2027-01-10 07:47:51.028969+00', '{"node": "01a2fe91-6465-7165-8244-653d042c3622", "zone": "c", "address": "127.0.0.1:11026"}', NULL, 'admin'),
	(279, 1, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'topology.created', '2027-01-10 07:47:51.031246+00', '{"mode": "sentinel", "labels": {}, "version": 1}', NULL, 'admin'),
	(32, 4, '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', 'node.up', '2027-01-10 07:47:16.91424+00', '{"node": "127.0.0.1:11006"}', NULL, 'reeve'),
	(33, 5, '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', 'node.up', '2027-01-10 07:47:16.914356+00', '{"node": "127.0.0.1:11007"}', NULL, 'reeve'),
	(34, 6, '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', 'plan.started', '2027-01-10 07:47:16.931065+00', '{}', '01a2fe90-def9-76cc-94ba-84729a29d89e', 'reeve'),
	(35, 7, '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', 'plan.step_started', '2027-01-10 07:47:16.960769+00', '{"kind": "set_temporary", "step": "set_temporary:127.0.0.1:11006", "nodes": ["127.0.0.1:11006"], "title": "Set repl-diskless-sync-delay to 0 on 127.0.0.1:11006 for a while"}', '01a2fe90-def9-76cc-94ba-84729a29d89e', 'reeve'),
	(36, 8, '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', 'plan.step_started', '2027-01-10 07:47:16.960844+00', '{"kind": "set_temporary", "step": "set_temporary:127.0.0.1:11007", "nodes": ["127.0.0.1:11007"], "title": "Set repl-diskless-sync-delay to 0 on 127.0.0.1:11007 for a while"}', '01a2fe90-def9-76cc-94ba-84729a29d89e', 'reeve'),
	(37, 9, '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', 'plan.step_done', '2027-01-10 07:47:16.988879+00', '{"kind": "set_temporary", "step": "set_temporary:127.0.0.1:11006", "title": "Set repl-diskless-sync-delay to 0 on 127.0.0.1:11006 for a while", "attempts": 1}', '01a2fe90-def9-76cc-94ba-84729a29d89e', 'reeve'),
	(38, 10, '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', 'plan.step_done', '2027-01-10 07:47:16.988928+00', '{"kind": "set_temporary", "step": "set_temporary:127.0.0.1:11007", "title": "Set repl-diskless-sync-delay to 0 on 127.0.0.1:11007 for a while", "attempts": 1}', '01a2fe90-def9-76cc-94ba-84729a29d89e', 'reeve'),
	(39, 11, '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', 'plan.step_started', '2027-01-10 07:47:16.988937+00', '{"kind": "follow", "step": "follow:127.0.0.1:11007", "nodes": ["127.0.0.1:11007"], "title": "Make 127.0.0.1:11007 a replica of 127.0.0.1:11006"}', '01a2fe90-def9-76cc-94ba-84729a29d89e', 'reeve'),
	(40, 12, '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', 'plan.step_done', '2027-01-10 07:47:17.024934+00', '{"kind": "follow", "step": "follow:127.0.0.1:11007", "title": "Make 127.0.0.1:11007 a replica of 127.0.0.1:11006", "attempts": 1}', '01a2fe90-def9-76cc-94ba-84729a29d89e', 'reeve'),
	(41, 13, '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', 'plan.step_started', '2027-01-10 07:47:17.024995+00', '{"kind": "restore_settings", "step": "restore_settings:127.0.0.1:11006", "nodes": ["127.0.0.1:11006"], "title": "Restore repl-diskless-sync-delay (5) on 127.0.0.1:11006"}', '01a2fe90-def9-76cc-94ba-84729a29d89e', 'reeve'),
	(42, 14, '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', 'plan.step_started', '2027-01-10 07:47:17.025005+00', '{"kind": "restore_settings", "step": "restore_settings:127.0.0.1:11007", "nodes": ["127.0.0.1:11007"], "title": "Restore repl-diskless-sync-delay (5) on 127.0.0.1:11007"}', '01a2fe90-def9-76cc-94ba-84729a29d89e', 'reeve'),
	(43, 15, '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', 'plan.step_done', '2027-01-10 07:47:17.055673+00', '{"kind": "restore_settings", "step": "restore_settings:127.0.0.1:11006", "title": "Restore repl-diskless-sync-delay (5) on 127.0.0.1:11006", "attempts": 1}', '01a2fe90-def9-76cc-94ba-84729a29d89e', 'reeve'),
	(44, 16, '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', 'plan.step_done', '2027-01-10 07:47:17.055726+00', '{"kind": "restore_settings", "step": "restore_settings:127.0.0.1:11007", "title": "Restore repl-diskless-sync-delay (5) on 127.0.0.1:11007", "attempts": 1}', '01a2fe90-def9-76cc-94ba-84729a29d89e', 'reeve'),
	(45, 17, '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', 'plan.step_started', '2027-01-10 07:47:17.055736+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11007", "nodes": ["127.0.0.1:11007"], "title": "Write the settings of 127.0.0.1:11007 to its config file"}', '01a2fe90-def9-76cc-94ba-84729a29d89e', 'reeve'),
	(47, 19, '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', 'plan.succeeded', '2027-01-10 07:47:17.107578+00', '{"marks_left": 0}', '01a2fe90-def9-76cc-94ba-84729a29d89e', 'reeve'),
	(55, 27, '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', 'plan.step_started', '2027-01-10 07:47:17.290937+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11006", "nodes": ["127.0.0.1:11006"], "title": "Write the settings of 127.0.0.1:11006 to its config file"}', '01a2fe90-e044-7494-91f4-23fc3b2bfba7', 'reeve'),
	(56, 28, '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', 'plan.step_started', '2027-01-10 07:47:17.290987+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11007", "nodes": ["127.0.0.1:11007"], "title": "Write the settings of 127.0.0.1:11007 to its config file"}', '01a2fe90-e044-7494-91f4-23fc3b2bfba7', 'reeve'),
	(65, 36, '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', 'failover.suppressed', '2027-01-10 07:47:20.344521+00', '{"why": "127.0.0.1:11006 has restarted without its keys, and 127.0.0.1:11007 is the fittest of its replicas", "shard": "ff697a83-a00f-5e30-a2c8-75a7fcbc88e3", "since": "2027-01-10T07:47:20.316209430Z", "verdict": "would_act", "old_primary": "127.0.0.1:11006", "possibly_lost": null}', NULL, 'reeve'),
	(67, 38, '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', 'finding.opened', '2027-01-10 07:47:20.387194+00', '{"rule": "lost_data", "title": "127.0.0.1:11006 lost all its data in a restart", "detail": "127.0.0.1:11006 went from 1 key to 0: it started empty, so its keys hold only what clients have written since. Connected replicas replicate that", "remedy": {"doc": "/docs/findings/lost_data", "text": "A replica that is down or cut off may still have the data: copy its files, or its keys (`redis-cli --rdb`), before it connects. Otherwise have the applications write it again.", "actions": [{"text": "A replica that is down or cut off may still have the data: copy its files, or its keys (`redis-cli --rdb`), before it connects. Otherwise have the applications write it again."}]}, "finding": "01a2fe90-ecba-76df-95ab-3c8ca0fcdc7c", "subject": {"node": "127.0.0.1:11006"}, "evidence": {"node": "127.0.0.1:11006", "keys_after": 0, "noticed_at": "2027-01-10T07:47:20.300441943Z", "keys_before": 1}, "severity": "warning"}', NULL, 'reeve'),
	(71, 42, '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', 'plan.started', '2027-01-10 07:47:20.520399+00', '{}', '01a2fe90-ecfa-70b7-b89e-91c0c9fa2463', 'reeve'),
	(73, 44, '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', 'plan.step_done', '2027-01-10 07:47:20.589152+00', '{"kind": "hold_back", "step": "hold_back:127.0.0.1:11007", "title": "Keep 127.0.0.1:11007 from syncing with its emptied primary", "attempts": 1}', '01a2fe90-ecfa-70b7-b89e-91c0c9fa2463', 'reeve'),
	(74, 45, '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', 'plan.step_started', '2027-01-10 07:47:20.589221+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11007", "nodes": ["127.0.0.1:11007"], "title": "Write the settings of 127.0.0.1:11007 to its config file"}', '01a2fe90-ecfa-70b7-b89e-91c0c9fa2463', 'reeve'),
	(95, 16, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'plan.step_done', '2027-01-10 07:47:21.166977+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11009", "title": "Write the settings of 127.0.0.1:11009 to its config file", "attempts": 1}', '01a2fe90-ee6f-74ab-a3ce-292e34fd474f', 'reeve'),
	(96, 17, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'plan.step_done', '2027-01-10 07:47:21.167069+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11010", "title": "Write the settings of 127.0.0.1:11010 to its config file", "attempts": 1}', '01a2fe90-ee6f-74ab-a3ce-292e34fd474f', 'reeve'),
	(107, 8, '01a2fe90-f039-753a-abf3-69a746cd8e6e', 'legacy', 'plan.step_done', '2027-01-10 07:47:21.508743+00', '{"kind": "follow", "step": "follow:127.0.0.1:11012", "title": "Make 127.0.0.1:11012 a replica of 127.0.0.1:11011", "attempts": 1}', '01a2fe90-f043-7077-bb84-6456896edcb8', 'reeve'),
	(108, 9, '01a2fe90-f039-753a-abf3-69a746cd8e6e', 'legacy', 'plan.step_started', '2027-01-10 07:47:21.50882+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11012", "nodes": ["127.0.0.1:11012"], "title": "Write the settings of 127.0.0.1:11012 to its config file"}', '01a2fe90-f043-7077-bb84-6456896edcb8', 'reeve'),
	(111, 12, '01a2fe90-f039-753a-abf3-69a746cd8e6e', 'legacy', 'plan.proposed', '2027-01-10 07:47:21.712359+00', '{"intent": "add_replica", "reason": null, "to_version": 2, "steps_total": 2, "from_version": 1}', '01a2fe90-f1eb-73f6-81fe-ac0b462c274a', 'admin'),
	(156, NULL, NULL, NULL, 'node.registered', '2027-01-10 07:47:36.738113+00', '{"node": "01a2fe91-2c81-762a-a04f-9c3e13532b20", "zone": "a", "address": "127.0.0.1:11014"}', NULL, 'admin'),
	(46, 18, '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', 'plan.step_done', '2027-01-10 07:47:17.088688+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11007", "title": "Write the settings of 127.0.0.1:11007 to its config file", "attempts": 1}', '01a2fe90-def9-76cc-94ba-84729a29d89e', 'reeve'),
	(48, 20, '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', 'plan.proposed', '2027-01-10 07:47:17.197255+00', '{"intent": "replace_spec", "reason": null, "to_version": 2, "steps_total": 4, "from_version": 1}', '01a2fe90-e044-7494-91f4-23fc3b2bfba7', 'admin'),
	(49, 21, '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', 'plan.queued', '2027-01-10 07:47:17.197298+00', '{}', '01a2fe90-e044-7494-91f4-23fc3b2bfba7', 'admin'),
	(50, 22, '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', 'topology.changed', '2027-01-10 07:47:17.197307+00', '{"parent": 1, "version": 2}', '01a2fe90-e044-7494-91f4-23fc3b2bfba7', 'admin'),
	(51, 23, '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', 'plan.started', '2027-01-10 07:47:17.22903+00', '{}', '01a2fe90-e044-7494-91f4-23fc3b2bfba7', 'reeve'),
	(52, 24, '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', 'plan.step_started', '2027-01-10 07:47:17.252747+00', '{"kind": "configure", "step": "configure:127.0.0.1:11006", "nodes": ["127.0.0.1:11006"], "title": "Set maxmemory-policy to nonsense on 127.0.0.1:11006"}', '01a2fe90-e044-7494-91f4-23fc3b2bfba7', 'reeve'),
	(53, 25, '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', 'plan.step_started', '2027-01-10 07:47:17.252793+00', '{"kind": "configure", "step": "configure:127.0.0.1:11007", "nodes": ["127.0.0.1:11007"], "title": "Set maxmemory-policy to nonsense on 127.0.0.1:11007"}', '01a2fe90-e044-7494-91f4-23fc3b2bfba7', 'reeve'),
	(54, 26, '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', 'plan.step_failed', '2027-01-10 07:47:17.265165+00', '{"kind": "configure", "step": "configure:127.0.0.1:11006", "error": {"code": "rejected", "node": "127.0.0.1:11006", "message": "ERR CONFIG SET failed (possibly related to argument ''maxmemory-policy'') - argument(s) must be one of the following: volatile-lru, volatile-lfu, volatile-random, volatile-ttl, allkeys-lru, allkeys-lfu, allkeys-random, noeviction", "recovery": "The servers do not take this value, so a retry cannot help, and other plans fail on it too. Set a value that they take (apply_settings), or revert to the version before it."}, "final": true}', '01a2fe90-e044-7494-91f4-23fc3b2bfba7', 'reeve'),
	(59, 31, '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', 'topology.changed', '2027-01-10 07:47:17.346929+00', '{"parent": 2, "version": 3}', '01a2fe90-e044-7494-91f4-23fc3b2bfba7', 'reeve'),
	(60, 32, '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', 'plan.failed', '2027-01-10 07:47:17.346982+00', '{"error": {"code": "rejected", "node": "127.0.0.1:11006", "message": "ERR CONFIG SET failed (possibly related to argument ''maxmemory-policy'') - argument(s) must be one of the following: volatile-lru, volatile-lfu, volatile-random, volatile-ttl, allkeys-lru, allkeys-lfu, allkeys-random, noeviction", "recovery": "The servers do not take this value, so a retry cannot help, and other plans fail on it too. Set a value that they take (apply_settings), or revert to the version before it."}, "marks_left": 0}', '01a2fe90-e044-7494-91f4-23fc3b2bfba7', 'reeve'),
	(66, 37, '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', 'finding.opened', '2027-01-10 07:47:20.36819+00', '{"rule": "emptied_primary", "title": "127.0.0.1:11006 is primary without the 1 keys that its shard had", "detail": "127.0.0.1:11006 was restarted or promoted with none, or few, of the 1 keys that the primary before had at offset 53; 127.0.0.1:11007 still holds keys", "remedy": {"doc": "/docs/findings/emptied_primary", "text": "Have 127.0.0.1:11007 take over before it syncs from 127.0.0.1:11006.", "actions": [{"text": "Have 127.0.0.1:11007 take over before it syncs from 127.0.0.1:11006.", "intent": {"to": "127.0.0.1:11007", "kind": "failover", "method": "force"}}]}, "finding": "01a2fe90-ecad-74f1-aa4e-053588ee0d28", "subject": {"node": "127.0.0.1:11006", "shard": "ff697a83-a00f-5e30-a2c8-75a7fcbc88e3"}, "evidence": {"node": "127.0.0.1:11006", "run_id": "6dbd10d6f237b46deedb36d54125a3c36fdeaa9f", "keys_before": 1, "offset_before": 53, "nodes_with_keys": ["127.0.0.1:11007"]}, "severity": "critical"}', NULL, 'reeve'),
	(105, 6, '01a2fe90-f039-753a-abf3-69a746cd8e6e', 'legacy', 'plan.started', '2027-01-10 07:47:21.397866+00', '{}', '01a2fe90-f043-7077-bb84-6456896edcb8', 'reeve'),
	(125, 32, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'plan.step_done', '2027-01-10 07:47:22.155558+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11009", "title": "Write the settings of 127.0.0.1:11009 to its config file", "attempts": 1}', '01a2fe90-f24f-72fc-a611-c51a4797cb76', 'reeve'),
	(126, 33, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'plan.step_done', '2027-01-10 07:47:22.155627+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11008", "title": "Write the settings of 127.0.0.1:11008 to its config file, and disconnect its clients", "attempts": 1}', '01a2fe90-f24f-72fc-a611-c51a4797cb76', 'reeve'),
	(127, 34, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'plan.step_done', '2027-01-10 07:47:22.155639+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11010", "title": "Write the settings of 127.0.0.1:11010 to its config file", "attempts": 1}', '01a2fe90-f24f-72fc-a611-c51a4797cb76', 'reeve'),
	(151, NULL, NULL, NULL, 'node.down', '2027-01-10 07:47:27.826199+00', '{"code": "unreachable", "node": "127.0.0.1:11004", "since": "2027-01-10T07:47:19.816934188Z", "message": "no answer within 1000 ms"}', NULL, 'reeve'),
	(154, 54, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'finding.muted', '2027-01-10 07:47:35.701507+00', '{"rule": "unreachable_node", "until": "2027-01-10T08:47:24Z", "reason": "its disk is being replaced", "finding": "01a2fe91-2842-71cd-9c40-f4ff14722e11", "subject": {"node": "127.0.0.1:11009"}}', NULL, 'admin'),
	(155, 18, '01a2fe90-f039-753a-abf3-69a746cd8e6e', 'legacy', 'failover.suppressed', '2027-01-10 07:47:36.187357+00', '{"why": "nobody can take over: 127.0.0.1:11012 holds no keys, while others have or had some", "shard": "40b4d05d-31f2-506c-a4ee-6e5cf10d8632", "since": "2027-01-10T07:47:24.351035894Z", "verdict": "refused", "old_primary": "127.0.0.1:11011", "possibly_lost": null}', NULL, 'reeve'),
	(166, 8, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_started', '2027-01-10 07:47:36.994675+00', '{"kind": "set_temporary", "step": "set_temporary:127.0.0.1:11014", "nodes": ["127.0.0.1:11014"], "title": "Set cluster-node-timeout to 500 and repl-diskless-sync-delay to 0 on 127.0.0.1:11014 for a while"}', '01a2fe91-2c7d-7392-97d9-169dd3f8b40f', 'reeve'),
	(167, 9, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_started', '2027-01-10 07:47:36.994754+00', '{"kind": "set_temporary", "step": "set_temporary:127.0.0.1:11015", "nodes": ["127.0.0.1:11015"], "title": "Set cluster-node-timeout to 500 and repl-diskless-sync-delay to 0 on 127.0.0.1:11015 for a while"}', '01a2fe91-2c7d-7392-97d9-169dd3f8b40f', 'reeve'),
	(168, 10, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_started', '2027-01-10 07:47:36.994765+00', '{"kind": "set_temporary", "step": "set_temporary:127.0.0.1:11016", "nodes": ["127.0.0.1:11016"], "title": "Set cluster-node-timeout to 500 and repl-diskless-sync-delay to 0 on 127.0.0.1:11016 for a while"}', '01a2fe91-2c7d-7392-97d9-169dd3f8b40f', 'reeve'),
	(181, 23, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_done', '2027-01-10 07:47:37.314226+00', '{"kind": "meet", "step": "meet:127.0.0.1:11014", "title": "Introduce 127.0.0.1:11014 to 2 other nodes", "attempts": 1}', '01a2fe91-2c7d-7392-97d9-169dd3f8b40f', 'reeve'),
	(182, 24, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_done', '2027-01-10 07:47:37.314294+00', '{"kind": "meet", "step": "meet:127.0.0.1:11015", "title": "Introduce 127.0.0.1:11015 to 127.0.0.1:11016", "attempts": 1}', '01a2fe91-2c7d-7392-97d9-169dd3f8b40f', 'reeve'),
	(190, 32, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.succeeded', '2027-01-10 07:47:38.797685+00', '{"marks_left": 0}', '01a2fe91-2c7d-7392-97d9-169dd3f8b40f', 'reeve'),
	(196, 38, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.started', '2027-01-10 07:47:40.037954+00', '{}', '01a2fe91-3866-74b3-b06d-e509a4511806', 'reeve'),
	(206, 48, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.proposed', '2027-01-10 07:47:41.24169+00', '{"intent": "add_shard", "reason": null, "to_version": 3, "steps_total": 8, "from_version": 2}', '01a2fe91-3e0a-754c-971c-1a1101b26221', 'admin'),
	(57, 29, '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', 'plan.step_done', '2027-01-10 07:47:17.322985+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11006", "title": "Write the settings of 127.0.0.1:11006 to its config file", "attempts": 1}', '01a2fe90-e044-7494-91f4-23fc3b2bfba7', 'reeve'),
	(58, 30, '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', 'plan.step_done', '2027-01-10 07:47:17.323129+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11007", "title": "Write the settings of 127.0.0.1:11007 to its config file", "attempts": 1}', '01a2fe90-e044-7494-91f4-23fc3b2bfba7', 'reeve'),
	(61, 33, '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', 'plan.proposed', '2027-01-10 07:47:17.415578+00', '{"intent": "accept_drift", "reason": null, "to_version": 3, "steps_total": 0, "from_version": 3}', '01a2fe90-e122-76b6-bd25-356fd4cea131', 'admin'),
	(70, 41, '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', 'plan.proposed', '2027-01-10 07:47:20.452565+00', '{"intent": "repair", "reason": null, "to_version": 3, "steps_total": 1, "from_version": 3}', '01a2fe90-ecfd-736b-9846-5b76bf2b2efe', 'admin'),
	(89, 10, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'plan.step_done', '2027-01-10 07:47:21.044665+00', '{"kind": "follow", "step": "follow:127.0.0.1:11009", "title": "Make 127.0.0.1:11009 a replica of 127.0.0.1:11008", "attempts": 1}', '01a2fe90-ee6f-74ab-a3ce-292e34fd474f', 'reeve'),
	(90, 11, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'plan.step_done', '2027-01-10 07:47:21.044759+00', '{"kind": "follow", "step": "follow:127.0.0.1:11010", "title": "Make 127.0.0.1:11010 a replica of 127.0.0.1:11008", "attempts": 1}', '01a2fe90-ee6f-74ab-a3ce-292e34fd474f', 'reeve'),
	(91, 12, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'plan.step_started', '2027-01-10 07:47:21.044775+00', '{"kind": "await_sync", "step": "await_sync:127.0.0.1:11009", "nodes": ["127.0.0.1:11009"], "title": "Wait until 127.0.0.1:11009 has the data of 127.0.0.1:11008"}', '01a2fe90-ee6f-74ab-a3ce-292e34fd474f', 'reeve'),
	(92, 13, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'plan.step_done', '2027-01-10 07:47:21.107321+00', '{"kind": "await_sync", "step": "await_sync:127.0.0.1:11009", "title": "Wait until 127.0.0.1:11009 has the data of 127.0.0.1:11008", "attempts": 1}', '01a2fe90-ee6f-74ab-a3ce-292e34fd474f', 'reeve'),
	(93, 14, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'plan.step_started', '2027-01-10 07:47:21.107403+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11009", "nodes": ["127.0.0.1:11009"], "title": "Write the settings of 127.0.0.1:11009 to its config file"}', '01a2fe90-ee6f-74ab-a3ce-292e34fd474f', 'reeve'),
	(94, 15, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'plan.step_started', '2027-01-10 07:47:21.10742+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11010", "nodes": ["127.0.0.1:11010"], "title": "Write the settings of 127.0.0.1:11010 to its config file"}', '01a2fe90-ee6f-74ab-a3ce-292e34fd474f', 'reeve'),
	(106, 7, '01a2fe90-f039-753a-abf3-69a746cd8e6e', 'legacy', 'plan.step_started', '2027-01-10 07:47:21.451402+00', '{"kind": "follow", "step": "follow:127.0.0.1:11012", "nodes": ["127.0.0.1:11012"], "title": "Make 127.0.0.1:11012 a replica of 127.0.0.1:11011"}', '01a2fe90-f043-7077-bb84-6456896edcb8', 'reeve'),
	(183, 25, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_done', '2027-01-10 07:47:38.561615+00', '{"kind": "await_agreement", "step": "await_agreement", "title": "Wait until all 3 nodes agree and replicate", "attempts": 1}', '01a2fe91-2c7d-7392-97d9-169dd3f8b40f', 'reeve'),
	(184, 26, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_started', '2027-01-10 07:47:38.561677+00', '{"kind": "restore_settings", "step": "restore_settings:127.0.0.1:11014", "nodes": ["127.0.0.1:11014"], "title": "Restore cluster-node-timeout (1000) on 127.0.0.1:11014"}', '01a2fe91-2c7d-7392-97d9-169dd3f8b40f', 'reeve'),
	(185, 27, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_started', '2027-01-10 07:47:38.56193+00', '{"kind": "restore_settings", "step": "restore_settings:127.0.0.1:11015", "nodes": ["127.0.0.1:11015"], "title": "Restore cluster-node-timeout (1000) on 127.0.0.1:11015"}', '01a2fe91-2c7d-7392-97d9-169dd3f8b40f', 'reeve'),
	(186, 28, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_started', '2027-01-10 07:47:38.561945+00', '{"kind": "restore_settings", "step": "restore_settings:127.0.0.1:11016", "nodes": ["127.0.0.1:11016"], "title": "Restore cluster-node-timeout (1000) on 127.0.0.1:11016"}', '01a2fe91-2c7d-7392-97d9-169dd3f8b40f', 'reeve'),
	(204, 46, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_done', '2027-01-10 07:47:40.607221+00', '{"kind": "await_agreement", "step": "await_agreement", "title": "Wait until all 4 nodes agree and replicate", "attempts": 1}', '01a2fe91-3866-74b3-b06d-e509a4511806', 'reeve'),
	(220, 62, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_started', '2027-01-10 07:47:43.346444+00', '{"kind": "move_slots", "step": "move_slots:127.0.0.1:11016:127.0.0.1:11018", "nodes": ["127.0.0.1:11016", "127.0.0.1:11018"], "title": "Move 1366 slots from 127.0.0.1:11016 to 127.0.0.1:11018"}', '01a2fe91-3e0a-754c-971c-1a1101b26221', 'reeve'),
	(229, NULL, NULL, NULL, 'node.registered', '2027-01-10 07:47:46.578943+00', '{"node": "01a2fe91-52fe-7753-ac02-2f7552570374", "zone": "a", "address": "127.0.0.1:11019"}', NULL, 'admin'),
	(230, NULL, NULL, NULL, 'node.registered', '2027-01-10 07:47:46.579021+00', '{"node": "01a2fe91-5307-7162-812d-dcbf6793d902", "zone": "b", "address": "127.0.0.1:11020"}', NULL, 'admin'),
	(231, 1, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'topology.created', '2027-01-10 07:47:46.582227+00', '{"mode": "replication", "labels": {}, "version": 1}', NULL, 'admin'),
	(232, 2, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'plan.proposed', '2027-01-10 07:47:46.582288+00', '{"intent": "create", "reason": null, "to_version": 1, "steps_total": 6, "from_version": 0}', '01a2fe91-52f6-7251-a7c1-40e179f83cb5', 'admin'),
	(233, 3, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'plan.queued', '2027-01-10 07:47:46.582308+00', '{}', '01a2fe91-52f6-7251-a7c1-40e179f83cb5', 'admin'),
	(250, 20, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'plan.proposed', '2027-01-10 07:47:47.716211+00', '{"intent": "replace_spec", "reason": null, "to_version": 2, "steps_total": 4, "from_version": 1}', '01a2fe91-5769-76e9-bb0a-000a76cc9513', 'admin'),
	(251, 21, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'plan.queued', '2027-01-10 07:47:47.716305+00', '{}', '01a2fe91-5769-76e9-bb0a-000a76cc9513', 'admin'),
	(252, 22, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'topology.changed', '2027-01-10 07:47:47.716322+00', '{"parent": 1, "version": 2}', '01a2fe91-5769-76e9-bb0a-000a76cc9513', 'admin'),
	(272, 42, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'plan.succeeded', '2027-01-10 07:47:49.898806+00', '{"marks_left": 0}', '01a2fe91-5f46-773c-bb93-c7c0ef7e4110', 'reeve'),
	(273, 43, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'plan.proposed', '2027-01-10 07:47:50.169933+00', '{"intent": "undrain", "reason": null, "to_version": 4, "steps_total": 0, "from_version": 3}', '01a2fe91-60d3-734d-b2fa-fbaae4dc56c2', 'admin'),
	(287, 9, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.started', '2027-01-10 07:47:51.313801+00', '{}', '01a2fe91-6441-7484-a225-bb3cd46a1f20', 'reeve'),
	(72, 43, '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', 'plan.step_started', '2027-01-10 07:47:20.544413+00', '{"kind": "hold_back", "step": "hold_back:127.0.0.1:11007", "nodes": ["127.0.0.1:11007"], "title": "Keep 127.0.0.1:11007 from syncing with its emptied primary"}', '01a2fe90-ecfa-70b7-b89e-91c0c9fa2463', 'reeve'),
	(77, NULL, NULL, NULL, 'node.registered', '2027-01-10 07:47:20.82409+00', '{"node": "01a2fe90-ee71-74ea-b9c3-a1f3b072fdc5", "zone": "a", "address": "127.0.0.1:11008"}', NULL, 'admin'),
	(78, NULL, NULL, NULL, 'node.registered', '2027-01-10 07:47:20.824153+00', '{"node": "01a2fe90-ee72-7752-a156-e13e3698e867", "zone": "b", "address": "127.0.0.1:11009"}', NULL, 'admin'),
	(79, NULL, NULL, NULL, 'node.registered', '2027-01-10 07:47:20.824165+00', '{"node": "01a2fe90-ee73-717b-acf8-73ddad023dd5", "zone": "c", "address": "127.0.0.1:11010"}', NULL, 'admin'),
	(80, 1, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'topology.created', '2027-01-10 07:47:20.825739+00', '{"mode": "replication", "labels": {}, "version": 1}', NULL, 'admin'),
	(81, 2, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'plan.proposed', '2027-01-10 07:47:20.825771+00', '{"intent": "create", "reason": null, "to_version": 1, "steps_total": 4, "from_version": 0}', '01a2fe90-ee6f-74ab-a3ce-292e34fd474f', 'admin'),
	(82, 3, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'plan.queued', '2027-01-10 07:47:20.825785+00', '{}', '01a2fe90-ee6f-74ab-a3ce-292e34fd474f', 'admin'),
	(86, 7, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'plan.started', '2027-01-10 07:47:20.941216+00', '{}', '01a2fe90-ee6f-74ab-a3ce-292e34fd474f', 'reeve'),
	(114, 21, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'plan.started', '2027-01-10 07:47:21.901411+00', '{}', '01a2fe90-f24f-72fc-a611-c51a4797cb76', 'reeve'),
	(115, 22, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'plan.step_started', '2027-01-10 07:47:21.948789+00', '{"kind": "hand_over", "step": "hand_over:127.0.0.1:11009", "nodes": ["127.0.0.1:11009", "127.0.0.1:11008", "127.0.0.1:11010"], "title": "Make 127.0.0.1:11009 primary in place of 127.0.0.1:11008"}', '01a2fe90-f24f-72fc-a611-c51a4797cb76', 'reeve'),
	(116, 23, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'failover.started', '2027-01-10 07:47:22.019408+00', '{"plan": "01a2fe90-f24f-72fc-a611-c51a4797cb76", "cause": "planned", "shard": "95457cd4-6447-5a94-9aae-dd850a0f2551", "failover": "5b7f8c1e-eaac-5781-8feb-839d46c51f72", "started_at": "2027-01-10T07:47:21.992306298Z", "detected_at": "2027-01-10T07:47:21.992306298Z", "detected_by": "01a2fe90-a40f-72fe-820b-07bf7b50f559", "old_primary": "127.0.0.1:11008"}', '01a2fe90-f24f-72fc-a611-c51a4797cb76', 'reeve'),
	(117, 24, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'failover.completed', '2027-01-10 07:47:22.019479+00', '{"plan": "01a2fe90-f24f-72fc-a611-c51a4797cb76", "cause": "planned", "shard": "95457cd4-6447-5a94-9aae-dd850a0f2551", "failover": "5b7f8c1e-eaac-5781-8feb-839d46c51f72", "detected_at": "2027-01-10T07:47:21.992306298Z", "detected_by": "01a2fe90-a40f-72fe-820b-07bf7b50f559", "new_primary": "127.0.0.1:11009", "old_primary": "127.0.0.1:11008", "completed_at": "2027-01-10T07:47:21.992306298Z", "unavailable_ms": {"at_most": 75, "at_least": 0}}', '01a2fe90-f24f-72fc-a611-c51a4797cb76', 'reeve'),
	(118, 25, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'primary.changed', '2027-01-10 07:47:22.01949+00', '{"plan": "01a2fe90-f24f-72fc-a611-c51a4797cb76", "cause": "planned", "shard": "95457cd4-6447-5a94-9aae-dd850a0f2551", "failover": "5b7f8c1e-eaac-5781-8feb-839d46c51f72", "detected_at": "2027-01-10T07:47:21.992306298Z", "detected_by": "01a2fe90-a40f-72fe-820b-07bf7b50f559", "new_primary": "127.0.0.1:11009", "old_primary": "127.0.0.1:11008", "completed_at": "2027-01-10T07:47:21.992306298Z", "unavailable_ms": {"at_most": 75, "at_least": 0}}', '01a2fe90-f24f-72fc-a611-c51a4797cb76', 'reeve'),
	(203, 45, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_done', '2027-01-10 07:47:40.465258+00', '{"kind": "replicate", "step": "replicate:127.0.0.1:11017", "title": "Make 127.0.0.1:11017 a replica of 127.0.0.1:11014", "attempts": 1}', '01a2fe91-3866-74b3-b06d-e509a4511806', 'reeve'),
	(205, 47, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.succeeded', '2027-01-10 07:47:40.65959+00', '{"marks_left": 0}', '01a2fe91-3866-74b3-b06d-e509a4511806', 'reeve'),
	(268, 38, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'plan.proposed', '2027-01-10 07:47:49.73479+00', '{"intent": "drain", "reason": null, "to_version": 3, "steps_total": 0, "from_version": 2}', '01a2fe91-5f46-773c-bb93-c7c0ef7e4110', 'admin'),
	(269, 39, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'plan.queued', '2027-01-10 07:47:49.735004+00', '{}', '01a2fe91-5f46-773c-bb93-c7c0ef7e4110', 'admin'),
	(270, 40, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'topology.changed', '2027-01-10 07:47:49.735034+00', '{"parent": 2, "version": 3}', '01a2fe91-5f46-773c-bb93-c7c0ef7e4110', 'admin'),
	(288, 10, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.step_started', '2027-01-10 07:47:51.368112+00', '{"kind": "set_temporary", "step": "set_temporary:127.0.0.1:11022", "nodes": ["127.0.0.1:11022"], "title": "Set repl-diskless-sync-delay to 0 on 127.0.0.1:11022 for a while"}', '01a2fe91-6441-7484-a225-bb3cd46a1f20', 'reeve'),
	(289, 11, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.step_started', '2027-01-10 07:47:51.368193+00', '{"kind": "set_temporary", "step": "set_temporary:127.0.0.1:11023", "nodes": ["127.0.0.1:11023"], "title": "Set repl-diskless-sync-delay to 0 on 127.0.0.1:11023 for a while"}', '01a2fe91-6441-7484-a225-bb3cd46a1f20', 'reeve'),
	(75, 46, '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', 'plan.step_done', '2027-01-10 07:47:20.635522+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11007", "title": "Write the settings of 127.0.0.1:11007 to its config file", "attempts": 1}', '01a2fe90-ecfa-70b7-b89e-91c0c9fa2463', 'reeve'),
	(83, 4, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'node.up', '2027-01-10 07:47:20.914344+00', '{"node": "127.0.0.1:11008"}', NULL, 'reeve'),
	(84, 5, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'node.up', '2027-01-10 07:47:20.914501+00', '{"node": "127.0.0.1:11009"}', NULL, 'reeve'),
	(85, 6, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'node.up', '2027-01-10 07:47:20.914516+00', '{"node": "127.0.0.1:11010"}', NULL, 'reeve'),
	(87, 8, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'plan.step_started', '2027-01-10 07:47:20.984763+00', '{"kind": "follow", "step": "follow:127.0.0.1:11009", "nodes": ["127.0.0.1:11009"], "title": "Make 127.0.0.1:11009 a replica of 127.0.0.1:11008"}', '01a2fe90-ee6f-74ab-a3ce-292e34fd474f', 'reeve'),
	(88, 9, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'plan.step_started', '2027-01-10 07:47:20.984835+00', '{"kind": "follow", "step": "follow:127.0.0.1:11010", "nodes": ["127.0.0.1:11010"], "title": "Make 127.0.0.1:11010 a replica of 127.0.0.1:11008"}', '01a2fe90-ee6f-74ab-a3ce-292e34fd474f', 'reeve'),
	(97, 18, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'plan.succeeded', '2027-01-10 07:47:21.209133+00', '{"marks_left": 0}', '01a2fe90-ee6f-74ab-a3ce-292e34fd474f', 'reeve'),
	(98, NULL, NULL, NULL, 'node.registered', '2027-01-10 07:47:21.303988+00', '{"node": "01a2fe90-f04b-77f3-998b-56f7d5c7e3b8", "zone": "a", "address": "127.0.0.1:11011"}', NULL, 'admin'),
	(99, NULL, NULL, NULL, 'node.registered', '2027-01-10 07:47:21.304085+00', '{"node": "01a2fe90-f04f-730b-9d47-22c04a552db3", "zone": "b", "address": "127.0.0.1:11012"}', NULL, 'admin'),
	(100, 1, '01a2fe90-f039-753a-abf3-69a746cd8e6e', 'legacy', 'topology.created', '2027-01-10 07:47:21.307589+00', '{"mode": "replication", "labels": {}, "version": 1}', NULL, 'admin'),
	(101, 2, '01a2fe90-f039-753a-abf3-69a746cd8e6e', 'legacy', 'plan.proposed', '2027-01-10 07:47:21.307654+00', '{"intent": "create", "reason": null, "to_version": 1, "steps_total": 2, "from_version": 0}', '01a2fe90-f043-7077-bb84-6456896edcb8', 'admin'),
	(102, 3, '01a2fe90-f039-753a-abf3-69a746cd8e6e', 'legacy', 'plan.queued', '2027-01-10 07:47:21.307666+00', '{}', '01a2fe90-f043-7077-bb84-6456896edcb8', 'admin'),
	(103, 4, '01a2fe90-f039-753a-abf3-69a746cd8e6e', 'legacy', 'node.up', '2027-01-10 07:47:21.391791+00', '{"node": "127.0.0.1:11011"}', NULL, 'reeve'),
	(104, 5, '01a2fe90-f039-753a-abf3-69a746cd8e6e', 'legacy', 'node.up', '2027-01-10 07:47:21.391853+00', '{"node": "127.0.0.1:11012"}', NULL, 'reeve'),
	(109, 10, '01a2fe90-f039-753a-abf3-69a746cd8e6e', 'legacy', 'plan.step_done', '2027-01-10 07:47:21.555996+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11012", "title": "Write the settings of 127.0.0.1:11012 to its config file", "attempts": 1}', '01a2fe90-f043-7077-bb84-6456896edcb8', 'reeve'),
	(121, 28, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'plan.step_done', '2027-01-10 07:47:22.093486+00', '{"kind": "release_writes", "step": "release_writes:127.0.0.1:11008", "title": "Let writes to 127.0.0.1:11008 go on", "attempts": 1}', '01a2fe90-f24f-72fc-a611-c51a4797cb76', 'reeve'),
	(122, 29, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'plan.step_started', '2027-01-10 07:47:22.093544+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11008", "nodes": ["127.0.0.1:11008"], "title": "Write the settings of 127.0.0.1:11008 to its config file, and disconnect its clients"}', '01a2fe90-f24f-72fc-a611-c51a4797cb76', 'reeve'),
	(123, 30, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'plan.step_started', '2027-01-10 07:47:22.093555+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11009", "nodes": ["127.0.0.1:11009"], "title": "Write the settings of 127.0.0.1:11009 to its config file"}', '01a2fe90-f24f-72fc-a611-c51a4797cb76', 'reeve'),
	(124, 31, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'plan.step_started', '2027-01-10 07:47:22.093564+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11010", "nodes": ["127.0.0.1:11010"], "title": "Write the settings of 127.0.0.1:11010 to its config file"}', '01a2fe90-f24f-72fc-a611-c51a4797cb76', 'reeve'),
	(128, 35, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'drill.completed', '2027-01-10 07:47:22.186139+00', '{"kind": "hand_over", "shard": "95457cd4-6447-5a94-9aae-dd850a0f2551", "outcome": "taken_over", "measured": {"errors": {"READONLY": 1}, "writes": 33, "lost_writes": 0, "unavailable_ms": 21}, "foretold_ms": {"at_most": 20, "at_least": 5}, "new_primary": "127.0.0.1:11009", "old_primary": "127.0.0.1:11008"}', '01a2fe90-f24f-72fc-a611-c51a4797cb76', 'reeve'),
	(129, 36, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'plan.succeeded', '2027-01-10 07:47:22.205797+00', '{"marks_left": 0}', '01a2fe90-f24f-72fc-a611-c51a4797cb76', 'reeve'),
	(175, 17, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_done', '2027-01-10 07:47:37.1055+00', '{"kind": "claim_slots", "step": "claim_slots:127.0.0.1:11014", "title": "Assign slots 0-5460 to 127.0.0.1:11014", "attempts": 1}', '01a2fe91-2c7d-7392-97d9-169dd3f8b40f', 'reeve'),
	(176, 18, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_done', '2027-01-10 07:47:37.105559+00', '{"kind": "claim_slots", "step": "claim_slots:127.0.0.1:11015", "title": "Assign slots 5461-10921 to 127.0.0.1:11015", "attempts": 1}', '01a2fe91-2c7d-7392-97d9-169dd3f8b40f', 'reeve'),
	(177, 19, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_done', '2027-01-10 07:47:37.105569+00', '{"kind": "claim_slots", "step": "claim_slots:127.0.0.1:11016", "title": "Assign slots 10922-16383 to 127.0.0.1:11016", "attempts": 1}', '01a2fe91-2c7d-7392-97d9-169dd3f8b40f', 'reeve'),
	(178, 20, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_started', '2027-01-10 07:47:37.105579+00', '{"kind": "meet", "step": "meet:127.0.0.1:11014", "nodes": ["127.0.0.1:11014"], "title": "Introduce 127.0.0.1:11014 to 2 other nodes"}', '01a2fe91-2c7d-7392-97d9-169dd3f8b40f', 'reeve'),
	(179, 21, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_started', '2027-01-10 07:47:37.105588+00', '{"kind": "meet", "step": "meet:127.0.0.1:11015", "nodes": ["127.0.0.1:11015"], "title": "Introduce 127.0.0.1:11015 to 127.0.0.1:11016"}', '01a2fe91-2c7d-7392-97d9-169dd3f8b40f', 'reeve'),
	(180, 22, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_started', '2027-01-10 07:47:37.218054+00', '{"kind": "await_agreement", "step": "await_agreement", "nodes": ["127.0.0.1:11014", "127.0.0.1:11015", "127.0.0.1:11016"], "title": "Wait until all 3 nodes agree and replicate"}', '01a2fe91-2c7d-7392-97d9-169dd3f8b40f', 'reeve'),
	(197, 39, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_started', '2027-01-10 07:47:40.101484+00', '{"kind": "meet", "step": "meet:127.0.0.1:11014", "nodes": ["127.0.0.1:11014"], "title": "Introduce 127.0.0.1:11014 to 3 other nodes"}', '01a2fe91-3866-74b3-b06d-e509a4511806', 'reeve'),
	(198, 40, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_started', '2027-01-10 07:47:40.10176+00', '{"kind": "meet", "step": "meet:127.0.0.1:11017", "nodes": ["127.0.0.1:11017"], "title": "Introduce 127.0.0.1:11017 to 2 other nodes"}', '01a2fe91-3866-74b3-b06d-e509a4511806', 'reeve'),
	(210, 52, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'node.up', '2027-01-10 07:47:41.398428+00', '{"node": "127.0.0.1:11018"}', NULL, 'reeve'),
	(212, 54, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_started', '2027-01-10 07:47:41.514801+00', '{"kind": "meet", "step": "meet:127.0.0.1:11014", "nodes": ["127.0.0.1:11014"], "title": "Introduce 127.0.0.1:11014 to 4 other nodes"}', '01a2fe91-3e0a-754c-971c-1a1101b26221', 'reeve'),
	(213, 55, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_started', '2027-01-10 07:47:41.514877+00', '{"kind": "meet", "step": "meet:127.0.0.1:11017", "nodes": ["127.0.0.1:11017"], "title": "Introduce 127.0.0.1:11017 to 3 other nodes"}', '01a2fe91-3e0a-754c-971c-1a1101b26221', 'reeve'),
	(214, 56, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_started', '2027-01-10 07:47:41.514889+00', '{"kind": "meet", "step": "meet:127.0.0.1:11015", "nodes": ["127.0.0.1:11015"], "title": "Introduce 127.0.0.1:11015 to 2 other nodes"}', '01a2fe91-3e0a-754c-971c-1a1101b26221', 'reeve'),
	(215, 57, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_started', '2027-01-10 07:47:41.514925+00', '{"kind": "meet", "step": "meet:127.0.0.1:11016", "nodes": ["127.0.0.1:11016"], "title": "Introduce 127.0.0.1:11016 to 127.0.0.1:11018"}', '01a2fe91-3e0a-754c-971c-1a1101b26221', 'reeve'),
	(112, 19, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'plan.proposed', '2027-01-10 07:47:21.813746+00', '{"intent": "drill", "reason": null, "to_version": 1, "steps_total": 5, "from_version": 1}', '01a2fe90-f24f-72fc-a611-c51a4797cb76', 'admin'),
	(113, 20, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'plan.queued', '2027-01-10 07:47:21.813935+00', '{}', '01a2fe90-f24f-72fc-a611-c51a4797cb76', 'admin'),
	(119, 26, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'plan.step_done', '2027-01-10 07:47:22.045153+00', '{"kind": "hand_over", "step": "hand_over:127.0.0.1:11009", "title": "Make 127.0.0.1:11009 primary in place of 127.0.0.1:11008", "attempts": 1}', '01a2fe90-f24f-72fc-a611-c51a4797cb76', 'reeve'),
	(120, 27, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'plan.step_started', '2027-01-10 07:47:22.045261+00', '{"kind": "release_writes", "step": "release_writes:127.0.0.1:11008", "nodes": ["127.0.0.1:11008"], "title": "Let writes to 127.0.0.1:11008 go on"}', '01a2fe90-f24f-72fc-a611-c51a4797cb76', 'reeve'),
	(191, 33, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.proposed', '2027-01-10 07:47:39.798741+00', '{"intent": "add_replica", "reason": null, "to_version": 2, "steps_total": 4, "from_version": 1}', '01a2fe91-3866-74b3-b06d-e509a4511806', 'admin'),
	(192, 34, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.queued', '2027-01-10 07:47:39.798859+00', '{}', '01a2fe91-3866-74b3-b06d-e509a4511806', 'admin'),
	(193, 35, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'node.registered', '2027-01-10 07:47:39.798869+00', '{"node": "01a2fe91-3887-7024-b035-fe4c8c54c776", "zone": "a", "address": "127.0.0.1:11017"}', NULL, 'admin'),
	(194, 36, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'topology.changed', '2027-01-10 07:47:39.798894+00', '{"parent": 1, "version": 2}', '01a2fe91-3866-74b3-b06d-e509a4511806', 'admin'),
	(199, 41, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_started', '2027-01-10 07:47:40.202434+00', '{"kind": "await_agreement", "step": "await_agreement", "nodes": ["127.0.0.1:11014", "127.0.0.1:11017", "127.0.0.1:11015", "127.0.0.1:11016"], "title": "Wait until all 4 nodes agree and replicate"}', '01a2fe91-3866-74b3-b06d-e509a4511806', 'reeve'),
	(334, 7, '01a2fe91-8277-7181-979a-4fb18b44eca0', 'ledger', 'backup.requested', '2027-01-10 07:47:59.44173+00', '{"keys": 0, "kind": "scheduled", "error": null, "backup": "01a2fe91-8547-7330-8a92-14e7ebb6c651", "repository": "local", "before_plan": null, "stored_bytes": 0}', NULL, 'reeve'),
	(337, 10, '01a2fe91-8277-7181-979a-4fb18b44eca0', 'ledger', 'backup.succeeded', '2027-01-10 07:47:59.828027+00', '{"keys": 2, "kind": "manual", "error": null, "backup": "01a2fe91-868a-766b-99c9-0cf1a858bbd0", "repository": "local", "before_plan": null, "stored_bytes": 547}', NULL, 'reeve'),
	(130, 48, '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', 'finding.opened', '2027-01-10 07:47:22.633607+00', '{"rule": "drift", "title": "The nodes of `cache` are not as wanted", "detail": "Make 127.0.0.1:11007 a replica of 127.0.0.1:11006", "remedy": {"doc": "/docs/findings/drift", "text": "Make the nodes as the current version wants them.", "intent": {"kind": "repair"}, "actions": [{"text": "Make the nodes as the current version wants them.", "intent": {"kind": "repair"}}, {"text": "Or go back to the previous version of the spec.", "intent": {"kind": "revert", "version": 2}}]}, "finding": "01a2fe90-f585-759c-a281-7414885a8eaa", "subject": {}, "evidence": {"differences": [{"key": "follow:127.0.0.1:11007", "detail": "Make 127.0.0.1:11007 a replica of 127.0.0.1:11006"}]}, "severity": "warning"}', NULL, 'reeve'),
	(131, 37, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'node.suspect', '2027-01-10 07:47:23.571624+00', '{"code": "unreachable", "node": "127.0.0.1:11009", "since": "2027-01-10T07:47:23.537267253Z", "message": "connection refused"}', NULL, 'reeve'),
	(132, 38, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'node.down', '2027-01-10 07:47:24.192592+00', '{"code": "unreachable", "node": "127.0.0.1:11009", "since": "2027-01-10T07:47:23.537267253Z", "message": "connection refused"}', NULL, 'reeve'),
	(133, 39, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'failover.detected', '2027-01-10 07:47:24.192687+00', '{"shard": "95457cd4-6447-5a94-9aae-dd850a0f2551", "failover": "d0e6b2f0-9f87-5fa6-934a-4fdad83c0c8b", "detected_at": "2027-01-10T07:47:24.178376402Z", "detected_by": "01a2fe90-f46f-7282-abd6-ae26f73c1a99", "old_primary": "127.0.0.1:11009", "last_seen_at": "2027-01-10T07:47:23.184657415Z"}', NULL, 'reeve'),
	(134, 13, '01a2fe90-f039-753a-abf3-69a746cd8e6e', 'legacy', 'node.suspect', '2027-01-10 07:47:24.379978+00', '{"code": "unreachable", "node": "127.0.0.1:11011", "since": "2027-01-10T07:47:24.351035894Z", "message": "connection refused"}', NULL, 'reeve'),
	(135, 40, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'plan.proposed', '2027-01-10 07:47:24.647591+00', '{"intent": "failover", "reason": "127.0.0.1:11009 is gone, and 127.0.0.1:11008 is the fittest of its replicas", "to_version": 1, "steps_total": 3, "from_version": 1}', '01a2fe90-fd54-738f-8947-4c7446ca1f13', 'reeve'),
	(136, 41, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'plan.queued', '2027-01-10 07:47:24.647705+00', '{}', '01a2fe90-fd54-738f-8947-4c7446ca1f13', 'reeve'),
	(137, 42, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'plan.started', '2027-01-10 07:47:24.775472+00', '{}', '01a2fe90-fd54-738f-8947-4c7446ca1f13', 'reeve'),
	(138, 43, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'plan.step_started', '2027-01-10 07:47:24.829151+00', '{"kind": "hand_over", "step": "hand_over:127.0.0.1:11008", "nodes": ["127.0.0.1:11008", "127.0.0.1:11009", "127.0.0.1:11010"], "title": "Make 127.0.0.1:11008 primary in place of 127.0.0.1:11009, without asking it"}', '01a2fe90-fd54-738f-8947-4c7446ca1f13', 'reeve'),
	(139, 44, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'failover.started', '2027-01-10 07:47:24.904435+00', '{"plan": "01a2fe90-fd54-738f-8947-4c7446ca1f13", "cause": "election", "shard": "95457cd4-6447-5a94-9aae-dd850a0f2551", "failover": "d0e6b2f0-9f87-5fa6-934a-4fdad83c0c8b", "started_at": "2027-01-10T07:47:24.178376402Z", "detected_at": "2027-01-10T07:47:24.178376402Z", "detected_by": "01a2fe90-f46f-7282-abd6-ae26f73c1a99", "old_primary": "127.0.0.1:11009"}', '01a2fe90-fd54-738f-8947-4c7446ca1f13', 'reeve'),
	(140, 45, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'failover.completed', '2027-01-10 07:47:24.90454+00', '{"plan": "01a2fe90-fd54-738f-8947-4c7446ca1f13", "cause": "election", "shard": "95457cd4-6447-5a94-9aae-dd850a0f2551", "failover": "d0e6b2f0-9f87-5fa6-934a-4fdad83c0c8b", "automatic": true, "detected_at": "2027-01-10T07:47:24.178376402Z", "detected_by": "01a2fe90-f46f-7282-abd6-ae26f73c1a99", "new_primary": "127.0.0.1:11008", "old_primary": "127.0.0.1:11009", "completed_at": "2027-01-10T07:47:24.879790030Z", "possibly_lost": {"bytes": 0, "seconds": 1}, "unavailable_ms": {"at_most": 1696, "at_least": 1276}}', '01a2fe90-fd54-738f-8947-4c7446ca1f13', 'reeve'),
	(141, 46, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'primary.changed', '2027-01-10 07:47:24.904564+00', '{"plan": "01a2fe90-fd54-738f-8947-4c7446ca1f13", "cause": "election", "shard": "95457cd4-6447-5a94-9aae-dd850a0f2551", "failover": "d0e6b2f0-9f87-5fa6-934a-4fdad83c0c8b", "automatic": true, "detected_at": "2027-01-10T07:47:24.178376402Z", "detected_by": "01a2fe90-f46f-7282-abd6-ae26f73c1a99", "new_primary": "127.0.0.1:11008", "old_primary": "127.0.0.1:11009", "completed_at": "2027-01-10T07:47:24.879790030Z", "possibly_lost": {"bytes": 0, "seconds": 1}, "unavailable_ms": {"at_most": 1696, "at_least": 1276}}', '01a2fe90-fd54-738f-8947-4c7446ca1f13', 'reeve'),
	(142, 47, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'plan.step_done', '2027-01-10 07:47:24.942715+00', '{"kind": "hand_over", "step": "hand_over:127.0.0.1:11008", "title": "Make 127.0.0.1:11008 primary in place of 127.0.0.1:11009, without asking it", "attempts": 1}', '01a2fe90-fd54-738f-8947-4c7446ca1f13', 'reeve'),
	(143, 48, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'plan.step_started', '2027-01-10 07:47:24.942854+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11008", "nodes": ["127.0.0.1:11008"], "title": "Write the settings of 127.0.0.1:11008 to its config file"}', '01a2fe90-fd54-738f-8947-4c7446ca1f13', 'reeve'),
	(144, 49, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'plan.step_started', '2027-01-10 07:47:24.942875+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11010", "nodes": ["127.0.0.1:11010"], "title": "Write the settings of 127.0.0.1:11010 to its config file"}', '01a2fe90-fd54-738f-8947-4c7446ca1f13', 'reeve'),
	(145, 14, '01a2fe90-f039-753a-abf3-69a746cd8e6e', 'legacy', 'node.down', '2027-01-10 07:47:25.003052+00', '{"code": "unreachable", "node": "127.0.0.1:11011", "since": "2027-01-10T07:47:24.351035894Z", "message": "connection refused"}', NULL, 'reeve'),
	(146, 15, '01a2fe90-f039-753a-abf3-69a746cd8e6e', 'legacy', 'failover.detected', '2027-01-10 07:47:25.003256+00', '{"shard": "40b4d05d-31f2-506c-a4ee-6e5cf10d8632", "failover": "881d8697-80f8-521a-9c38-2e63b8753036", "detected_at": "2027-01-10T07:47:24.972645898Z", "detected_by": "01a2fe90-f46f-7282-abd6-ae26f73c1a99", "old_primary": "127.0.0.1:11011", "last_seen_at": "2027-01-10T07:47:23.505226221Z"}', NULL, 'reeve'),
	(147, 50, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'plan.step_done', '2027-01-10 07:47:25.05438+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11008", "title": "Write the settings of 127.0.0.1:11008 to its config file", "attempts": 1}', '01a2fe90-fd54-738f-8947-4c7446ca1f13', 'reeve'),
	(148, 51, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'plan.step_done', '2027-01-10 07:47:25.054454+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11010", "title": "Write the settings of 127.0.0.1:11010 to its config file", "attempts": 1}', '01a2fe90-fd54-738f-8947-4c7446ca1f13', 'reeve'),
	(149, 52, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'plan.succeeded', '2027-01-10 07:47:25.075711+00', '{"marks_left": 1}', '01a2fe90-fd54-738f-8947-4c7446ca1f13', 'reeve'),
	(150, 16, '01a2fe90-f039-753a-abf3-69a746cd8e6e', 'legacy', 'failover.suppressed', '2027-01-10 07:47:25.40146+00', '{"why": "127.0.0.1:11011 is gone, and 127.0.0.1:11012 is the fittest of its replicas", "shard": "40b4d05d-31f2-506c-a4ee-6e5cf10d8632", "since": "2027-01-10T07:47:24.351035894Z", "verdict": "would_act", "old_primary": "127.0.0.1:11011", "possibly_lost": {"bytes": 0, "seconds": 1}}', NULL, 'reeve'),
	(157, NULL, NULL, NULL, 'node.registered', '2027-01-10 07:47:36.738197+00', '{"node": "01a2fe91-2c82-7288-94e1-ed05372c0f33", "zone": "b", "address": "127.0.0.1:11015"}', NULL, 'admin'),
	(158, NULL, NULL, NULL, 'node.registered', '2027-01-10 07:47:36.738212+00', '{"node": "01a2fe91-2c87-73c4-9a81-5bb220a5e0e1", "zone": "c", "address": "127.0.0.1:11016"}', NULL, 'admin'),
	(159, 1, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'topology.created', '2027-01-10 07:47:36.754471+00', '{"mode": "cluster", "labels": {}, "version": 1}', NULL, 'admin'),
	(165, 7, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.started', '2027-01-10 07:47:36.892733+00', '{}', '01a2fe91-2c7d-7392-97d9-169dd3f8b40f', 'reeve'),
	(152, 17, '01a2fe90-f039-753a-abf3-69a746cd8e6e', 'legacy', 'finding.opened', '2027-01-10 07:47:35.118892+00', '{"rule": "no_primary", "title": "Shard 0 has no primary that answers", "detail": "127.0.0.1:11011 does not answer (connection refused); 127.0.0.1:11012 waits for 127.0.0.1:11011, with 0 keys; nobody takes its writes", "remedy": {"doc": "/docs/findings/no_primary", "text": "Force a failover: 127.0.0.1:11012 takes over, and what it had not replicated yet is lost.", "intent": {"to": "127.0.0.1:11012", "kind": "failover", "shard": "0", "method": "force"}, "actions": [{"text": "Force a failover: 127.0.0.1:11012 takes over, and what it had not replicated yet is lost.", "intent": {"to": "127.0.0.1:11012", "kind": "failover", "shard": "0", "method": "force"}}]}, "finding": "01a2fe91-264b-7600-9a36-8cce425607f0", "subject": {"shard": "40b4d05d-31f2-506c-a4ee-6e5cf10d8632"}, "evidence": {"shard": "40b4d05d-31f2-506c-a4ee-6e5cf10d8632", "writes": "none", "members": ["127.0.0.1:11011 does not answer (connection refused)", "127.0.0.1:11012 waits for 127.0.0.1:11011, with 0 keys"]}, "severity": "critical"}', NULL, 'reeve'),
	(153, 53, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'finding.opened', '2027-01-10 07:47:35.629639+00', '{"rule": "unreachable_node", "title": "127.0.0.1:11009 does not answer", "detail": "127.0.0.1:11009 does not answer (connection refused): start it, or correct the address or the firewall. Shard 0 has 1 replica left", "remedy": {"doc": "/docs/findings/unreachable_node", "text": "Start 127.0.0.1:11009 again. If it is gone for good, put another node in its place. Or take it out.", "intent": {"kind": "remove_replica", "node": "127.0.0.1:11009"}, "actions": [{"text": "Start 127.0.0.1:11009 again."}, {"text": "If it is gone for good, put another node in its place.", "template": {"kind": "replace_node", "node": "127.0.0.1:11009"}}, {"text": "Or take it out.", "intent": {"kind": "remove_replica", "node": "127.0.0.1:11009"}}]}, "finding": "01a2fe91-2842-71cd-9c40-f4ff14722e11", "subject": {"node": "127.0.0.1:11009"}, "evidence": {"code": "unreachable", "node": "127.0.0.1:11009", "since": "2027-01-10T07:47:23.537267253Z", "message": "connection refused"}, "severity": "warning"}', NULL, 'reeve'),
	(160, 2, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.proposed', '2027-01-10 07:47:36.754539+00', '{"intent": "create", "reason": null, "to_version": 1, "steps_total": 12, "from_version": 0}', '01a2fe91-2c7d-7392-97d9-169dd3f8b40f', 'admin'),
	(161, 3, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.queued', '2027-01-10 07:47:36.754621+00', '{}', '01a2fe91-2c7d-7392-97d9-169dd3f8b40f', 'admin'),
	(162, 4, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'node.up', '2027-01-10 07:47:36.868758+00', '{"node": "127.0.0.1:11014"}', NULL, 'reeve'),
	(163, 5, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'node.up', '2027-01-10 07:47:36.868833+00', '{"node": "127.0.0.1:11015"}', NULL, 'reeve'),
	(164, 6, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'node.up', '2027-01-10 07:47:36.868845+00', '{"node": "127.0.0.1:11016"}', NULL, 'reeve'),
	(226, 68, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.succeeded', '2027-01-10 07:47:44.998031+00', '{"marks_left": 0}', '01a2fe91-3e0a-754c-971c-1a1101b26221', 'reeve'),
	(254, 24, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'plan.step_started', '2027-01-10 07:47:47.877295+00', '{"kind": "configure", "step": "configure:127.0.0.1:11019", "nodes": ["127.0.0.1:11019"], "title": "Set maxmemory to 64mb, the replication login on 127.0.0.1:11019"}', '01a2fe91-5769-76e9-bb0a-000a76cc9513', 'reeve'),
	(255, 25, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'plan.step_started', '2027-01-10 07:47:47.877433+00', '{"kind": "configure", "step": "configure:127.0.0.1:11020", "nodes": ["127.0.0.1:11020"], "title": "Set maxmemory to 64mb, the replication login on 127.0.0.1:11020"}', '01a2fe91-5769-76e9-bb0a-000a76cc9513', 'reeve'),
	(267, 37, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'plan.proposed', '2027-01-10 07:47:49.54048+00', '{"intent": "rolling_restart", "reason": null, "to_version": 2, "steps_total": 6, "from_version": 2}', '01a2fe91-5e95-75ad-b1c2-a19379d0e73f', 'admin'),
	(290, 12, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.step_done', '2027-01-10 07:47:51.440355+00', '{"kind": "set_temporary", "step": "set_temporary:127.0.0.1:11022", "title": "Set repl-diskless-sync-delay to 0 on 127.0.0.1:11022 for a while", "attempts": 1}', '01a2fe91-6441-7484-a225-bb3cd46a1f20', 'reeve'),
	(291, 13, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.step_done', '2027-01-10 07:47:51.440431+00', '{"kind": "set_temporary", "step": "set_temporary:127.0.0.1:11023", "title": "Set repl-diskless-sync-delay to 0 on 127.0.0.1:11023 for a while", "attempts": 1}', '01a2fe91-6441-7484-a225-bb3cd46a1f20', 'reeve'),
	(292, 14, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.step_started', '2027-01-10 07:47:51.440444+00', '{"kind": "follow", "step": "follow:127.0.0.1:11023", "nodes": ["127.0.0.1:11023"], "title": "Make 127.0.0.1:11023 a replica of 127.0.0.1:11022"}', '01a2fe91-6441-7484-a225-bb3cd46a1f20', 'reeve'),
	(296, 18, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.step_done', '2027-01-10 07:47:51.595559+00', '{"kind": "restore_settings", "step": "restore_settings:127.0.0.1:11022", "title": "Restore repl-diskless-sync-delay (5) on 127.0.0.1:11022", "attempts": 1}', '01a2fe91-6441-7484-a225-bb3cd46a1f20', 'reeve'),
	(297, 19, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.step_done', '2027-01-10 07:47:51.595645+00', '{"kind": "restore_settings", "step": "restore_settings:127.0.0.1:11023", "title": "Restore repl-diskless-sync-delay (5) on 127.0.0.1:11023", "attempts": 1}', '01a2fe91-6441-7484-a225-bb3cd46a1f20', 'reeve'),
	(298, 20, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.step_started', '2027-01-10 07:47:51.595659+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11023", "nodes": ["127.0.0.1:11023"], "title": "Write the settings of 127.0.0.1:11023 to its config file"}', '01a2fe91-6441-7484-a225-bb3cd46a1f20', 'reeve'),
	(299, 21, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.step_done', '2027-01-10 07:47:51.676108+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11023", "title": "Write the settings of 127.0.0.1:11023 to its config file", "attempts": 1}', '01a2fe91-6441-7484-a225-bb3cd46a1f20', 'reeve'),
	(300, 22, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.step_started', '2027-01-10 07:47:51.676193+00', '{"kind": "watch", "step": "watch:127.0.0.1:11024", "nodes": ["127.0.0.1:11024"], "title": "Have 127.0.0.1:11024 watch `queue` with quorum 2, down-after-milliseconds 1000"}', '01a2fe91-6441-7484-a225-bb3cd46a1f20', 'reeve'),
	(301, 23, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.step_started', '2027-01-10 07:47:51.676432+00', '{"kind": "watch", "step": "watch:127.0.0.1:11025", "nodes": ["127.0.0.1:11025"], "title": "Have 127.0.0.1:11025 watch `queue` with quorum 2, down-after-milliseconds 1000"}', '01a2fe91-6441-7484-a225-bb3cd46a1f20', 'reeve'),
	(302, 24, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.step_started', '2027-01-10 07:47:51.676447+00', '{"kind": "watch", "step": "watch:127.0.0.1:11026", "nodes": ["127.0.0.1:11026"], "title": "Have 127.0.0.1:11026 watch `queue` with quorum 2, down-after-milliseconds 1000"}', '01a2fe91-6441-7484-a225-bb3cd46a1f20', 'reeve'),
	(308, 30, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.succeeded', '2027-01-10 07:47:53.953323+00', '{"marks_left": 0}', '01a2fe91-6441-7484-a225-bb3cd46a1f20', 'reeve'),
	(187, 29, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_done', '2027-01-10 07:47:38.66215+00', '{"kind": "restore_settings", "step": "restore_settings:127.0.0.1:11014", "title": "Restore cluster-node-timeout (1000) on 127.0.0.1:11014", "attempts": 1}', '01a2fe91-2c7d-7392-97d9-169dd3f8b40f', 'reeve'),
	(188, 30, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_done', '2027-01-10 07:47:38.662351+00', '{"kind": "restore_settings", "step": "restore_settings:127.0.0.1:11015", "title": "Restore cluster-node-timeout (1000) on 127.0.0.1:11015", "attempts": 1}', '01a2fe91-2c7d-7392-97d9-169dd3f8b40f', 'reeve'),
	(189, 31, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_done', '2027-01-10 07:47:38.66236+00', '{"kind": "restore_settings", "step": "restore_settings:127.0.0.1:11016", "title": "Restore cluster-node-timeout (1000) on 127.0.0.1:11016", "attempts": 1}', '01a2fe91-2c7d-7392-97d9-169dd3f8b40f', 'reeve'),
	(195, 37, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'node.up', '2027-01-10 07:47:40.003332+00', '{"node": "127.0.0.1:11017"}', NULL, 'reeve'),
	(253, 23, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'plan.started', '2027-01-10 07:47:47.810002+00', '{}', '01a2fe91-5769-76e9-bb0a-000a76cc9513', 'reeve'),
	(264, 34, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'plan.proposed', '2027-01-10 07:47:48.621751+00', '{"intent": "replace_node", "reason": null, "to_version": 3, "steps_total": 7, "from_version": 2}', '01a2fe91-5b00-773b-a47c-dc3c9a01cee7', 'admin'),
	(271, 41, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'plan.started', '2027-01-10 07:47:49.831772+00', '{}', '01a2fe91-5f46-773c-bb93-c7c0ef7e4110', 'reeve'),
	(307, 29, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.step_done', '2027-01-10 07:47:53.920767+00', '{"kind": "await_watch", "step": "await_watch", "title": "Wait until all 3 Sentinels know the deployment and could agree on a failover", "attempts": 1}', '01a2fe91-6441-7484-a225-bb3cd46a1f20', 'reeve'),
	(312, 33, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.proposed', '2027-01-10 07:47:57.477739+00', '{"intent": "apply_settings", "reason": "rollout 01a2fe91-7af3-746b-a166-e27526c6f9ba", "to_version": 2, "steps_total": 4, "from_version": 1}', '01a2fe91-7cc1-76dd-8cc7-c4c79a543182', 'admin'),
	(313, 34, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.queued', '2027-01-10 07:47:57.477809+00', '{}', '01a2fe91-7cc1-76dd-8cc7-c4c79a543182', 'admin'),
	(314, 35, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'topology.changed', '2027-01-10 07:47:57.477819+00', '{"parent": 1, "version": 2}', '01a2fe91-7cc1-76dd-8cc7-c4c79a543182', 'admin'),
	(327, NULL, NULL, NULL, 'node.registered', '2027-01-10 07:47:58.750312+00', '{"node": "01a2fe91-828e-71af-b765-df1949b5c4b1", "zone": "a", "address": "127.0.0.1:11028"}', NULL, 'admin'),
	(328, 1, '01a2fe91-8277-7181-979a-4fb18b44eca0', 'ledger', 'topology.created', '2027-01-10 07:47:58.753911+00', '{"mode": "replication", "labels": {"team": "web"}, "version": 1}', NULL, 'admin'),
	(329, 2, '01a2fe91-8277-7181-979a-4fb18b44eca0', 'ledger', 'plan.proposed', '2027-01-10 07:47:58.753975+00', '{"intent": "create", "reason": null, "to_version": 1, "steps_total": 0, "from_version": 0}', '01a2fe91-827e-70c1-9cf8-01fd990930d7', 'admin'),
	(330, 3, '01a2fe91-8277-7181-979a-4fb18b44eca0', 'ledger', 'plan.queued', '2027-01-10 07:47:58.753997+00', '{}', '01a2fe91-827e-70c1-9cf8-01fd990930d7', 'admin'),
	(333, 6, '01a2fe91-8277-7181-979a-4fb18b44eca0', 'ledger', 'plan.succeeded', '2027-01-10 07:47:58.881539+00', '{"marks_left": 0}', '01a2fe91-827e-70c1-9cf8-01fd990930d7', 'reeve'),
	(207, 49, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.queued', '2027-01-10 07:47:41.241839+00', '{}', '01a2fe91-3e0a-754c-971c-1a1101b26221', 'admin'),
	(208, 50, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'node.registered', '2027-01-10 07:47:41.242035+00', '{"node": "01a2fe91-3e2c-7772-86fd-91b880e648c2", "zone": "b", "address": "127.0.0.1:11018"}', NULL, 'admin'),
	(209, 51, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'topology.changed', '2027-01-10 07:47:41.242055+00', '{"parent": 2, "version": 3}', '01a2fe91-3e0a-754c-971c-1a1101b26221', 'admin'),
	(242, 12, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'plan.step_done', '2027-01-10 07:47:47.006667+00', '{"kind": "follow", "step": "follow:127.0.0.1:11020", "title": "Make 127.0.0.1:11020 a replica of 127.0.0.1:11019", "attempts": 1}', '01a2fe91-52f6-7251-a7c1-40e179f83cb5', 'reeve'),
	(243, 13, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'plan.step_started', '2027-01-10 07:47:47.006782+00', '{"kind": "restore_settings", "step": "restore_settings:127.0.0.1:11019", "nodes": ["127.0.0.1:11019"], "title": "Restore repl-diskless-sync-delay (2) on 127.0.0.1:11019"}', '01a2fe91-52f6-7251-a7c1-40e179f83cb5', 'reeve'),
	(244, 14, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'plan.step_started', '2027-01-10 07:47:47.006798+00', '{"kind": "restore_settings", "step": "restore_settings:127.0.0.1:11020", "nodes": ["127.0.0.1:11020"], "title": "Restore repl-diskless-sync-delay (2) on 127.0.0.1:11020"}', '01a2fe91-52f6-7251-a7c1-40e179f83cb5', 'reeve'),
	(256, 26, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'plan.step_done', '2027-01-10 07:47:47.967391+00', '{"kind": "configure", "step": "configure:127.0.0.1:11019", "title": "Set maxmemory to 64mb, the replication login on 127.0.0.1:11019", "attempts": 1}', '01a2fe91-5769-76e9-bb0a-000a76cc9513', 'reeve'),
	(257, 27, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'plan.step_done', '2027-01-10 07:47:47.967473+00', '{"kind": "configure", "step": "configure:127.0.0.1:11020", "title": "Set maxmemory to 64mb, the replication login on 127.0.0.1:11020", "attempts": 1}', '01a2fe91-5769-76e9-bb0a-000a76cc9513', 'reeve'),
	(258, 28, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'plan.step_started', '2027-01-10 07:47:47.967491+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11019", "nodes": ["127.0.0.1:11019"], "title": "Write the settings of 127.0.0.1:11019 to its config file"}', '01a2fe91-5769-76e9-bb0a-000a76cc9513', 'reeve'),
	(259, 29, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'plan.step_started', '2027-01-10 07:47:47.967508+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11020", "nodes": ["127.0.0.1:11020"], "title": "Write the settings of 127.0.0.1:11020 to its config file"}', '01a2fe91-5769-76e9-bb0a-000a76cc9513', 'reeve'),
	(265, 35, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'plan.proposed', '2027-01-10 07:47:48.838281+00', '{"intent": "remove_replica", "reason": null, "to_version": 3, "steps_total": 2, "from_version": 2}', '01a2fe91-5bdd-725c-a333-8ea1a63bf7bc', 'admin'),
	(336, 9, '01a2fe91-8277-7181-979a-4fb18b44eca0', 'ledger', 'backup.requested', '2027-01-10 07:47:59.761565+00', '{"keys": 0, "kind": "manual", "error": null, "backup": "01a2fe91-868a-766b-99c9-0cf1a858bbd0", "repository": "local", "before_plan": null, "stored_bytes": 0}', NULL, 'admin'),
	(211, 53, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.started', '2027-01-10 07:47:41.419531+00', '{}', '01a2fe91-3e0a-754c-971c-1a1101b26221', 'reeve'),
	(249, 19, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'plan.succeeded', '2027-01-10 07:47:47.323847+00', '{"marks_left": 0}', '01a2fe91-52f6-7251-a7c1-40e179f83cb5', 'reeve'),
	(262, 32, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'plan.succeeded', '2027-01-10 07:47:48.22135+00', '{"marks_left": 0}', '01a2fe91-5769-76e9-bb0a-000a76cc9513', 'reeve'),
	(318, 39, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.step_done', '2027-01-10 07:47:57.632121+00', '{"kind": "configure", "step": "configure:127.0.0.1:11022", "title": "Set maxmemory-samples to 7 on 127.0.0.1:11022", "attempts": 1}', '01a2fe91-7cc1-76dd-8cc7-c4c79a543182', 'reeve'),
	(319, 40, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.step_done', '2027-01-10 07:47:57.632201+00', '{"kind": "configure", "step": "configure:127.0.0.1:11023", "title": "Set maxmemory-samples to 7 on 127.0.0.1:11023", "attempts": 1}', '01a2fe91-7cc1-76dd-8cc7-c4c79a543182', 'reeve'),
	(320, 41, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.step_started', '2027-01-10 07:47:57.632228+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11022", "nodes": ["127.0.0.1:11022"], "title": "Write the settings of 127.0.0.1:11022 to its config file"}', '01a2fe91-7cc1-76dd-8cc7-c4c79a543182', 'reeve'),
	(321, 42, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.step_started', '2027-01-10 07:47:57.63224+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11023", "nodes": ["127.0.0.1:11023"], "title": "Write the settings of 127.0.0.1:11023 to its config file"}', '01a2fe91-7cc1-76dd-8cc7-c4c79a543182', 'reeve'),
	(223, 65, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_done', '2027-01-10 07:47:44.568352+00', '{"kind": "move_slots", "step": "move_slots:127.0.0.1:11014:127.0.0.1:11018", "title": "Move 1365 slots from 127.0.0.1:11014 to 127.0.0.1:11018", "attempts": 1}', '01a2fe91-3e0a-754c-971c-1a1101b26221', 'reeve'),
	(224, 66, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_started', '2027-01-10 07:47:44.56858+00', '{"kind": "move_slots", "step": "move_slots:127.0.0.1:11015:127.0.0.1:11018", "nodes": ["127.0.0.1:11015", "127.0.0.1:11018"], "title": "Move 1365 slots from 127.0.0.1:11015 to 127.0.0.1:11018"}', '01a2fe91-3e0a-754c-971c-1a1101b26221', 'reeve'),
	(282, 4, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'node.up', '2027-01-10 07:47:51.296643+00', '{"node": "127.0.0.1:11022"}', NULL, 'reeve'),
	(283, 5, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'node.up', '2027-01-10 07:47:51.296715+00', '{"node": "127.0.0.1:11023"}', NULL, 'reeve'),
	(284, 6, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'node.up', '2027-01-10 07:47:51.296727+00', '{"node": "127.0.0.1:11024"}', NULL, 'reeve'),
	(285, 7, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'node.up', '2027-01-10 07:47:51.296737+00', '{"node": "127.0.0.1:11025"}', NULL, 'reeve'),
	(286, 8, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'node.up', '2027-01-10 07:47:51.296758+00', '{"node": "127.0.0.1:11026"}', NULL, 'reeve'),
	(311, NULL, NULL, NULL, 'rollout.started', '2027-01-10 07:47:56.798+00', '{"why": null, "wave": null, "intent": "apply_settings", "reverts": null, "rollout": "01a2fe91-7af3-746b-a166-e27526c6f9ba", "topologies_done": 0, "topologies_total": 1}', NULL, 'admin'),
	(322, 43, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.step_done', '2027-01-10 07:47:57.6915+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11022", "title": "Write the settings of 127.0.0.1:11022 to its config file", "attempts": 1}', '01a2fe91-7cc1-76dd-8cc7-c4c79a543182', 'reeve'),
	(323, 44, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.step_done', '2027-01-10 07:47:57.691581+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11023", "title": "Write the settings of 127.0.0.1:11023 to its config file", "attempts": 1}', '01a2fe91-7cc1-76dd-8cc7-c4c79a543182', 'reeve'),
	(225, 67, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_done', '2027-01-10 07:47:44.961727+00', '{"kind": "move_slots", "step": "move_slots:127.0.0.1:11015:127.0.0.1:11018", "title": "Move 1365 slots from 127.0.0.1:11015 to 127.0.0.1:11018", "attempts": 1}', '01a2fe91-3e0a-754c-971c-1a1101b26221', 'reeve'),
	(239, 9, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'plan.step_done', '2027-01-10 07:47:46.90519+00', '{"kind": "set_temporary", "step": "set_temporary:127.0.0.1:11019", "title": "Set repl-diskless-sync-delay to 0 on 127.0.0.1:11019 for a while", "attempts": 1}', '01a2fe91-52f6-7251-a7c1-40e179f83cb5', 'reeve'),
	(240, 10, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'plan.step_done', '2027-01-10 07:47:46.90555+00', '{"kind": "set_temporary", "step": "set_temporary:127.0.0.1:11020", "title": "Set repl-diskless-sync-delay to 0 on 127.0.0.1:11020 for a while", "attempts": 1}', '01a2fe91-52f6-7251-a7c1-40e179f83cb5', 'reeve'),
	(241, 11, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'plan.step_started', '2027-01-10 07:47:46.905581+00', '{"kind": "follow", "step": "follow:127.0.0.1:11020", "nodes": ["127.0.0.1:11020"], "title": "Make 127.0.0.1:11020 a replica of 127.0.0.1:11019"}', '01a2fe91-52f6-7251-a7c1-40e179f83cb5', 'reeve'),
	(266, 36, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'plan.proposed', '2027-01-10 07:47:49.29389+00', '{"intent": "dissolve", "reason": null, "to_version": 3, "steps_total": 4, "from_version": 2}', '01a2fe91-5d72-7076-aa36-1df3941667cc', 'admin'),
	(315, 36, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.started', '2027-01-10 07:47:57.535924+00', '{}', '01a2fe91-7cc1-76dd-8cc7-c4c79a543182', 'reeve'),
	(227, 69, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.proposed', '2027-01-10 07:47:45.655275+00', '{"intent": "remove_shard", "reason": null, "to_version": 4, "steps_total": 10, "from_version": 3}', '01a2fe91-4f6a-702c-9adf-5b6433b8920d', 'admin'),
	(228, 70, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.proposed', '2027-01-10 07:47:46.05848+00', '{"intent": "rebalance", "reason": null, "to_version": 4, "steps_total": 3, "from_version": 3}', '01a2fe91-50fc-756d-9fde-0f2d1730baf1', 'admin'),
	(248, 18, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'plan.step_done', '2027-01-10 07:47:47.26689+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11020", "title": "Write the settings of 127.0.0.1:11020 to its config file", "attempts": 1}', '01a2fe91-52f6-7251-a7c1-40e179f83cb5', 'reeve'),
	(293, 15, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.step_done', '2027-01-10 07:47:51.524094+00', '{"kind": "follow", "step": "follow:127.0.0.1:11023", "title": "Make 127.0.0.1:11023 a replica of 127.0.0.1:11022", "attempts": 1}', '01a2fe91-6441-7484-a225-bb3cd46a1f20', 'reeve'),
	(294, 16, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.step_started', '2027-01-10 07:47:51.52421+00', '{"kind": "restore_settings", "step": "restore_settings:127.0.0.1:11022", "nodes": ["127.0.0.1:11022"], "title": "Restore repl-diskless-sync-delay (5) on 127.0.0.1:11022"}', '01a2fe91-6441-7484-a225-bb3cd46a1f20', 'reeve'),
	(295, 17, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.step_started', '2027-01-10 07:47:51.524228+00', '{"kind": "restore_settings", "step": "restore_settings:127.0.0.1:11023", "nodes": ["127.0.0.1:11023"], "title": "Restore repl-diskless-sync-delay (5) on 127.0.0.1:11023"}', '01a2fe91-6441-7484-a225-bb3cd46a1f20', 'reeve'),
	(303, 25, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.step_done', '2027-01-10 07:47:51.740822+00', '{"kind": "watch", "step": "watch:127.0.0.1:11024", "title": "Have 127.0.0.1:11024 watch `queue` with quorum 2, down-after-milliseconds 1000", "attempts": 1}', '01a2fe91-6441-7484-a225-bb3cd46a1f20', 'reeve'),
	(304, 26, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.step_done', '2027-01-10 07:47:51.740919+00', '{"kind": "watch", "step": "watch:127.0.0.1:11025", "title": "Have 127.0.0.1:11025 watch `queue` with quorum 2, down-after-milliseconds 1000", "attempts": 1}', '01a2fe91-6441-7484-a225-bb3cd46a1f20', 'reeve'),
	(305, 27, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.step_done', '2027-01-10 07:47:51.740934+00', '{"kind": "watch", "step": "watch:127.0.0.1:11026", "title": "Have 127.0.0.1:11026 watch `queue` with quorum 2, down-after-milliseconds 1000", "attempts": 1}', '01a2fe91-6441-7484-a225-bb3cd46a1f20', 'reeve'),
	(306, 28, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.step_started', '2027-01-10 07:47:51.740943+00', '{"kind": "await_watch", "step": "await_watch", "nodes": ["127.0.0.1:11024", "127.0.0.1:11025", "127.0.0.1:11026"], "title": "Wait until all 3 Sentinels know the deployment and could agree on a failover"}', '01a2fe91-6441-7484-a225-bb3cd46a1f20', 'reeve'),
	(309, 31, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.proposed', '2027-01-10 07:47:56.364206+00', '{"intent": "add_sentinel", "reason": null, "to_version": 2, "steps_total": 5, "from_version": 1}', '01a2fe91-7944-71a6-aaa5-88aae70b79eb', 'admin'),
	(310, 32, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.proposed', '2027-01-10 07:47:56.527647+00', '{"intent": "remove_sentinel", "reason": null, "to_version": 2, "steps_total": 3, "from_version": 1}', '01a2fe91-79e9-72b4-9f07-bce139830198', 'admin'),
	(335, 8, '01a2fe91-8277-7181-979a-4fb18b44eca0', 'ledger', 'backup.succeeded', '2027-01-10 07:47:59.549317+00', '{"keys": 0, "kind": "scheduled", "error": null, "backup": "01a2fe91-8547-7330-8a92-14e7ebb6c651", "repository": "local", "before_plan": null, "stored_bytes": 506}', NULL, 'reeve'),
	(236, 6, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'plan.started', '2027-01-10 07:47:46.750496+00', '{}', '01a2fe91-52f6-7251-a7c1-40e179f83cb5', 'reeve'),
	(237, 7, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'plan.step_started', '2027-01-10 07:47:46.810847+00', '{"kind": "set_temporary", "step": "set_temporary:127.0.0.1:11019", "nodes": ["127.0.0.1:11019"], "title": "Set repl-diskless-sync-delay to 0 on 127.0.0.1:11019 for a while"}', '01a2fe91-52f6-7251-a7c1-40e179f83cb5', 'reeve'),
	(238, 8, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'plan.step_started', '2027-01-10 07:47:46.810906+00', '{"kind": "set_temporary", "step": "set_temporary:127.0.0.1:11020", "nodes": ["127.0.0.1:11020"], "title": "Set repl-diskless-sync-delay to 0 on 127.0.0.1:11020 for a while"}', '01a2fe91-52f6-7251-a7c1-40e179f83cb5', 'reeve'),
	(245, 15, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'plan.step_done', '2027-01-10 07:47:47.062749+00', '{"kind": "restore_settings", "step": "restore_settings:127.0.0.1:11019", "title": "Restore repl-diskless-sync-delay (2) on 127.0.0.1:11019", "attempts": 1}', '01a2fe91-52f6-7251-a7c1-40e179f83cb5', 'reeve'),
	(246, 16, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'plan.step_done', '2027-01-10 07:47:47.062892+00', '{"kind": "restore_settings", "step": "restore_settings:127.0.0.1:11020", "title": "Restore repl-diskless-sync-delay (2) on 127.0.0.1:11020", "attempts": 1}', '01a2fe91-52f6-7251-a7c1-40e179f83cb5', 'reeve'),
	(247, 17, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'plan.step_started', '2027-01-10 07:47:47.06294+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11020", "nodes": ["127.0.0.1:11020"], "title": "Write the settings of 127.0.0.1:11020 to its config file"}', '01a2fe91-52f6-7251-a7c1-40e179f83cb5', 'reeve'),
	(263, 33, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'plan.proposed', '2027-01-10 07:47:48.374234+00', '{"intent": "revert", "reason": null, "to_version": 3, "steps_total": 0, "from_version": 2}', '01a2fe91-5a0b-7138-9d32-0b9efac139d8', 'admin'),
	(316, 37, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.step_started', '2027-01-10 07:47:57.577417+00', '{"kind": "configure", "step": "configure:127.0.0.1:11022", "nodes": ["127.0.0.1:11022"], "title": "Set maxmemory-samples to 7 on 127.0.0.1:11022"}', '01a2fe91-7cc1-76dd-8cc7-c4c79a543182', 'reeve'),
	(317, 38, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.step_started', '2027-01-10 07:47:57.577489+00', '{"kind": "configure", "step": "configure:127.0.0.1:11023", "nodes": ["127.0.0.1:11023"], "title": "Set maxmemory-samples to 7 on 127.0.0.1:11023"}', '01a2fe91-7cc1-76dd-8cc7-c4c79a543182', 'reeve'),
	(324, 45, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.succeeded', '2027-01-10 07:47:57.699381+00', '{"marks_left": 0}', '01a2fe91-7cc1-76dd-8cc7-c4c79a543182', 'reeve'),
	(325, NULL, NULL, NULL, 'rollout.wave_done', '2027-01-10 07:47:58.497357+00', '{"why": null, "wave": 1, "intent": "apply_settings", "reverts": null, "rollout": "01a2fe91-7af3-746b-a166-e27526c6f9ba", "topologies_done": 1, "topologies_total": 1}', NULL, 'reeve'),
	(326, NULL, NULL, NULL, 'rollout.succeeded', '2027-01-10 07:47:58.497405+00', '{"why": null, "wave": null, "intent": "apply_settings", "reverts": null, "rollout": "01a2fe91-7af3-746b-a166-e27526c6f9ba", "topologies_done": 1, "topologies_total": 1}', NULL, 'reeve'),
	(331, 4, '01a2fe91-8277-7181-979a-4fb18b44eca0', 'ledger', 'node.up', '2027-01-10 07:47:58.830324+00', '{"node": "127.0.0.1:11028"}', NULL, 'reeve'),
	(280, 2, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.proposed', '2027-01-10 07:47:51.031452+00', '{"intent": "create", "reason": null, "to_version": 1, "steps_total": 10, "from_version": 0}', '01a2fe91-6441-7484-a225-bb3cd46a1f20', 'admin'),
	(281, 3, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.queued', '2027-01-10 07:47:51.031499+00', '{}', '01a2fe91-6441-7484-a225-bb3cd46a1f20', 'admin'),
	(332, 5, '01a2fe91-8277-7181-979a-4fb18b44eca0', 'ledger', 'plan.started', '2027-01-10 07:47:58.84354+00', '{}', '01a2fe91-827e-70c1-9cf8-01fd990930d7', 'reeve'),
	(338, 11, '01a2fe91-8277-7181-979a-4fb18b44eca0', 'ledger', 'plan.proposed', '2027-01-10 07:48:02.939206+00', '{"intent": "restore", "reason": null, "to_version": 1, "steps_total": 3, "from_version": 1}', '01a2fe91-92f6-7362-9d00-a8eb7956b55b', 'admin'),
	(339, 12, '01a2fe91-8277-7181-979a-4fb18b44eca0', 'ledger', 'plan.queued', '2027-01-10 07:48:02.939273+00', '{}', '01a2fe91-92f6-7362-9d00-a8eb7956b55b', 'admin'),
	(340, 13, '01a2fe91-8277-7181-979a-4fb18b44eca0', 'ledger', 'plan.started', '2027-01-10 07:48:02.982083+00', '{}', '01a2fe91-92f6-7362-9d00-a8eb7956b55b', 'reeve'),
	(341, 14, '01a2fe91-8277-7181-979a-4fb18b44eca0', 'ledger', 'plan.step_started', '2027-01-10 07:48:03.029979+00', '{"kind": "keep_clients_out", "step": "keep_clients_out:127.0.0.1:11028", "nodes": ["127.0.0.1:11028"], "title": "Keep applications from the keys of 127.0.0.1:11028"}', '01a2fe91-92f6-7362-9d00-a8eb7956b55b', 'reeve'),
	(342, 15, '01a2fe91-8277-7181-979a-4fb18b44eca0', 'ledger', 'backup.succeeded', '2027-01-10 07:48:03.099284+00', '{"keys": 1, "kind": "safety", "error": null, "backup": "01a2fe91-9382-7337-9f6e-a2e1b5a4b57b", "repository": "local", "before_plan": "01a2fe91-92f6-7362-9d00-a8eb7956b55b", "stored_bytes": 555}', NULL, 'reeve'),
	(343, 16, '01a2fe91-8277-7181-979a-4fb18b44eca0', 'ledger', 'plan.step_done', '2027-01-10 07:48:03.108307+00', '{"kind": "keep_clients_out", "step": "keep_clients_out:127.0.0.1:11028", "title": "Keep applications from the keys of 127.0.0.1:11028", "attempts": 1}', '01a2fe91-92f6-7362-9d00-a8eb7956b55b', 'reeve'),
	(344, 17, '01a2fe91-8277-7181-979a-4fb18b44eca0', 'ledger', 'plan.step_started', '2027-01-10 07:48:03.157628+00', '{"kind": "load_data", "step": "load_data", "nodes": ["127.0.0.1:11028"], "title": "Restore the manual backup of ledger at 2027-01-10T07:47:59Z (keys: 2)"}', '01a2fe91-92f6-7362-9d00-a8eb7956b55b', 'reeve'),
	(345, 18, '01a2fe91-8277-7181-979a-4fb18b44eca0', 'ledger', 'plan.step_done', '2027-01-10 07:48:03.240364+00', '{"kind": "load_data", "step": "load_data", "title": "Restore the manual backup of ledger at 2027-01-10T07:47:59Z (keys: 2)", "attempts": 1}', '01a2fe91-92f6-7362-9d00-a8eb7956b55b', 'reeve'),
	(346, 19, '01a2fe91-8277-7181-979a-4fb18b44eca0', 'ledger', 'plan.step_started', '2027-01-10 07:48:03.240482+00', '{"kind": "let_clients_in", "step": "let_clients_in:127.0.0.1:11028", "nodes": ["127.0.0.1:11028"], "title": "Let applications use the keys of 127.0.0.1:11028 again"}', '01a2fe91-92f6-7362-9d00-a8eb7956b55b', 'reeve'),
	(347, 20, '01a2fe91-8277-7181-979a-4fb18b44eca0', 'ledger', 'plan.step_done', '2027-01-10 07:48:03.284303+00', '{"kind": "let_clients_in", "step": "let_clients_in:127.0.0.1:11028", "title": "Let applications use the keys of 127.0.0.1:11028 again", "attempts": 1}', '01a2fe91-92f6-7362-9d00-a8eb7956b55b', 'reeve'),
	(348, 21, '01a2fe91-8277-7181-979a-4fb18b44eca0', 'ledger', 'plan.succeeded', '2027-01-10 07:48:03.292122+00', '{"marks_left": 0}', '01a2fe91-92f6-7362-9d00-a8eb7956b55b', 'reeve'),
	(349, NULL, NULL, NULL, 'node.registered', '2027-01-10 07:48:03.459909+00', '{"node": "01a2fe91-94ff-726a-a9c6-878791cf4ff7", "zone": "a", "address": "127.0.0.1:11029"}', NULL, 'admin'),
	(350, 1, '01a2fe91-94f7-731b-8cd5-9a11915331df', 'mirror', 'topology.created', '2027-01-10 07:48:03.462067+00', '{"mode": "replication", "labels": {}, "version": 1}', NULL, 'admin'),
	(351, 2, '01a2fe91-94f7-731b-8cd5-9a11915331df', 'mirror', 'plan.proposed', '2027-01-10 07:48:03.462124+00', '{"intent": "create", "reason": null, "to_version": 1, "steps_total": 0, "from_version": 0}', '01a2fe91-94fd-70ea-8323-d5f0687490ea', 'admin'),
	(352, 3, '01a2fe91-94f7-731b-8cd5-9a11915331df', 'mirror', 'plan.queued', '2027-01-10 07:48:03.462139+00', '{}', '01a2fe91-94fd-70ea-8323-d5f0687490ea', 'admin'),
	(353, 4, '01a2fe91-94f7-731b-8cd5-9a11915331df', 'mirror', 'node.up', '2027-01-10 07:48:03.512165+00', '{"node": "127.0.0.1:11029"}', NULL, 'reeve'),
	(354, 5, '01a2fe91-94f7-731b-8cd5-9a11915331df', 'mirror', 'plan.started', '2027-01-10 07:48:03.522115+00', '{}', '01a2fe91-94fd-70ea-8323-d5f0687490ea', 'reeve'),
	(355, 6, '01a2fe91-94f7-731b-8cd5-9a11915331df', 'mirror', 'plan.succeeded', '2027-01-10 07:48:03.5467+00', '{"marks_left": 0}', '01a2fe91-94fd-70ea-8323-d5f0687490ea', 'reeve'),
	(356, 7, '01a2fe91-94f7-731b-8cd5-9a11915331df', 'mirror', 'plan.proposed', '2027-01-10 07:48:03.682313+00', '{"intent": "replace_spec", "reason": null, "to_version": 2, "steps_total": 2, "from_version": 1}', '01a2fe91-95d8-71c2-ab48-2b041a017fbf', 'admin'),
	(357, 8, '01a2fe91-94f7-731b-8cd5-9a11915331df', 'mirror', 'plan.queued', '2027-01-10 07:48:03.682394+00', '{}', '01a2fe91-95d8-71c2-ab48-2b041a017fbf', 'admin'),
	(358, 9, '01a2fe91-94f7-731b-8cd5-9a11915331df', 'mirror', 'topology.changed', '2027-01-10 07:48:03.682413+00', '{"parent": 1, "version": 2}', '01a2fe91-95d8-71c2-ab48-2b041a017fbf', 'admin'),
	(359, 10, '01a2fe91-94f7-731b-8cd5-9a11915331df', 'mirror', 'plan.started', '2027-01-10 07:48:03.725971+00', '{}', '01a2fe91-95d8-71c2-ab48-2b041a017fbf', 'reeve'),
	(360, 11, '01a2fe91-94f7-731b-8cd5-9a11915331df', 'mirror', 'plan.step_started', '2027-01-10 07:48:03.751696+00', '{"kind": "keep_clients_out", "step": "keep_clients_out:127.0.0.1:11029", "nodes": ["127.0.0.1:11029"], "title": "Keep applications from the keys of 127.0.0.1:11029"}', '01a2fe91-95d8-71c2-ab48-2b041a017fbf', 'reeve'),
	(361, 12, '01a2fe91-94f7-731b-8cd5-9a11915331df', 'mirror', 'plan.step_done', '2027-01-10 07:48:03.809322+00', '{"kind": "keep_clients_out", "step": "keep_clients_out:127.0.0.1:11029", "title": "Keep applications from the keys of 127.0.0.1:11029", "attempts": 1}', '01a2fe91-95d8-71c2-ab48-2b041a017fbf', 'reeve'),
	(362, 13, '01a2fe91-94f7-731b-8cd5-9a11915331df', 'mirror', 'plan.step_started', '2027-01-10 07:48:03.809481+00', '{"kind": "begin_copy", "step": "begin_copy", "nodes": ["127.0.0.1:11029"], "title": "Keep mirror a copy of ledger"}', '01a2fe91-95d8-71c2-ab48-2b041a017fbf', 'reeve'),
	(363, 22, '01a2fe91-8277-7181-979a-4fb18b44eca0', 'ledger', 'backup.requested', '2027-01-10 07:48:03.872934+00', '{"keys": 0, "kind": "scheduled", "error": null, "backup": "01a2fe91-969a-73d8-9929-e64afefbe629", "repository": "local", "before_plan": null, "stored_bytes": 0}', NULL, 'reeve'),
	(364, 14, '01a2fe91-94f7-731b-8cd5-9a11915331df', 'mirror', 'plan.step_done', '2027-01-10 07:48:03.897095+00', '{"kind": "begin_copy", "step": "begin_copy", "title": "Keep mirror a copy of ledger", "attempts": 1}', '01a2fe91-95d8-71c2-ab48-2b041a017fbf', 'reeve'),
	(365, 15, '01a2fe91-94f7-731b-8cd5-9a11915331df', 'mirror', 'plan.succeeded', '2027-01-10 07:48:03.93803+00', '{"marks_left": 0}', '01a2fe91-95d8-71c2-ab48-2b041a017fbf', 'reeve'),
	(366, 23, '01a2fe91-8277-7181-979a-4fb18b44eca0', 'ledger', 'backup.succeeded', '2027-01-10 07:48:04.031907+00', '{"keys": 2, "kind": "scheduled", "error": null, "backup": "01a2fe91-969a-73d8-9929-e64afefbe629", "repository": "local", "before_plan": null, "stored_bytes": 509}', NULL, 'reeve'),
	(367, NULL, NULL, NULL, 'node.registered', '2027-01-10 07:48:06.391318+00', '{"node": "01a2fe91-a074-74e3-b11a-edd9eda569df", "zone": "a", "address": "127.0.0.1:11030"}', NULL, 'admin'),
	(368, NULL, NULL, NULL, 'node.registered', '2027-01-10 07:48:06.409521+00', '{"node": "01a2fe91-a087-776a-af7d-de49faa27a8e", "zone": "b", "address": "127.0.0.1:11031"}', NULL, 'admin'),
	(369, 1, '01a2fe91-a149-76c3-9473-48cbaf15939a', 'tenant', 'topology.created', '2027-01-10 07:48:06.632052+00', '{"mode": "replication", "labels": {}, "version": 1}', NULL, 'admin'),
	(370, 2, '01a2fe91-a149-76c3-9473-48cbaf15939a', 'tenant', 'plan.proposed', '2027-01-10 07:48:06.632137+00', '{"intent": "create", "reason": null, "to_version": 1, "steps_total": 5, "from_version": 0}', '01a2fe91-a15b-7713-a304-eaa370146cd9', 'admin'),
	(371, 3, '01a2fe91-a149-76c3-9473-48cbaf15939a', 'tenant', 'plan.queued', '2027-01-10 07:48:06.632154+00', '{}', '01a2fe91-a15b-7713-a304-eaa370146cd9', 'admin'),
	(372, 4, '01a2fe91-a149-76c3-9473-48cbaf15939a', 'tenant', 'plan.started', '2027-01-10 07:48:06.689977+00', '{}', '01a2fe91-a15b-7713-a304-eaa370146cd9', 'reeve'),
	(375, 7, '01a2fe91-a149-76c3-9473-48cbaf15939a', 'tenant', 'plan.step_done', '2027-01-10 07:48:06.764103+00', '{"kind": "configure", "step": "configure:127.0.0.1:11030", "title": "Set appendonly to yes, maxmemory to 64mb, maxmemory-policy to noeviction, repl-backlog-size to 2mb, the replication login on 127.0.0.1:11030", "attempts": 1}', '01a2fe91-a15b-7713-a304-eaa370146cd9', 'reeve'),
	(373, 5, '01a2fe91-a149-76c3-9473-48cbaf15939a', 'tenant', 'plan.step_started', '2027-01-10 07:48:06.726242+00', '{"kind": "configure", "step": "configure:127.0.0.1:11030", "nodes": ["127.0.0.1:11030"], "title": "Set appendonly to yes, maxmemory to 64mb, maxmemory-policy to noeviction, repl-backlog-size to 2mb, the replication login on 127.0.0.1:11030"}', '01a2fe91-a15b-7713-a304-eaa370146cd9', 'reeve'),
	(374, 6, '01a2fe91-a149-76c3-9473-48cbaf15939a', 'tenant', 'plan.step_started', '2027-01-10 07:48:06.726372+00', '{"kind": "configure", "step": "configure:127.0.0.1:11031", "nodes": ["127.0.0.1:11031"], "title": "Set appendonly to yes, maxmemory to 64mb, maxmemory-policy to noeviction, repl-backlog-size to 2mb, the replication login on 127.0.0.1:11031"}', '01a2fe91-a15b-7713-a304-eaa370146cd9', 'reeve'),
	(399, 30, '01a2fe91-a149-76c3-9473-48cbaf15939a', 'tenant', 'plan.succeeded', '2027-01-10 07:48:07.936387+00', '{"marks_left": 0}', '01a2fe91-a377-76dc-8ed9-adc7417499ed', 'reeve'),
	(406, 76, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'failover.completed', '2027-01-10 07:48:08.580639+00', '{"plan": "01a2fe91-a797-75ca-a52e-73b378142304", "cause": "planned", "shard": "78819cf9-4cd0-5f4e-a940-36ad1c1b7996", "failover": "b77f914d-e399-5a12-b638-b55268bdbe59", "detected_at": "2027-01-10T07:48:08.497899936Z", "detected_by": "01a2fe90-a40f-72fe-820b-07bf7b50f559", "new_primary": "127.0.0.1:11017", "old_primary": "127.0.0.1:11014", "completed_at": "2027-01-10T07:48:08.497899936Z", "unavailable_ms": {"at_most": 67, "at_least": 0}}', '01a2fe91-a797-75ca-a52e-73b378142304', 'reeve'),
	(407, 77, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'primary.changed', '2027-01-10 07:48:08.580723+00', '{"plan": "01a2fe91-a797-75ca-a52e-73b378142304", "cause": "planned", "shard": "78819cf9-4cd0-5f4e-a940-36ad1c1b7996", "failover": "b77f914d-e399-5a12-b638-b55268bdbe59", "detected_at": "2027-01-10T07:48:08.497899936Z", "detected_by": "01a2fe90-a40f-72fe-820b-07bf7b50f559", "new_primary": "127.0.0.1:11017", "old_primary": "127.0.0.1:11014", "completed_at": "2027-01-10T07:48:08.497899936Z", "unavailable_ms": {"at_most": 67, "at_least": 0}}', '01a2fe91-a797-75ca-a52e-73b378142304', 'reeve'),
	(410, 80, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.proposed', '2027-01-10 07:48:08.912641+00', '{"intent": "remove_replica", "reason": null, "to_version": 4, "steps_total": 5, "from_version": 3}', '01a2fe91-aa36-766c-98db-eb2ddb7303d1', 'admin'),
	(411, 81, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.queued', '2027-01-10 07:48:08.912768+00', '{}', '01a2fe91-aa36-766c-98db-eb2ddb7303d1', 'admin'),
	(412, 82, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'topology.changed', '2027-01-10 07:48:08.912781+00', '{"parent": 3, "version": 4}', '01a2fe91-aa36-766c-98db-eb2ddb7303d1', 'admin'),
	(420, 90, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_done', '2027-01-10 07:48:09.088005+00', '{"kind": "forget", "step": "forget:127.0.0.1:11015", "title": "Have 127.0.0.1:11015 forget the old identity of 127.0.0.1:11014", "attempts": 1}', '01a2fe91-aa36-766c-98db-eb2ddb7303d1', 'reeve'),
	(421, 91, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_done', '2027-01-10 07:48:09.088079+00', '{"kind": "forget", "step": "forget:127.0.0.1:11016", "title": "Have 127.0.0.1:11016 forget the old identity of 127.0.0.1:11014", "attempts": 1}', '01a2fe91-aa36-766c-98db-eb2ddb7303d1', 'reeve'),
	(422, 92, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_done', '2027-01-10 07:48:09.088091+00', '{"kind": "forget", "step": "forget:127.0.0.1:11017", "title": "Have 127.0.0.1:11017 forget the old identity of 127.0.0.1:11014", "attempts": 1}', '01a2fe91-aa36-766c-98db-eb2ddb7303d1', 'reeve'),
	(423, 93, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_done', '2027-01-10 07:48:09.088101+00', '{"kind": "forget", "step": "forget:127.0.0.1:11018", "title": "Have 127.0.0.1:11018 forget the old identity of 127.0.0.1:11014", "attempts": 1}', '01a2fe91-aa36-766c-98db-eb2ddb7303d1', 'reeve'),
	(449, 60, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.step_done', '2027-01-10 07:48:10.78487+00', '{"kind": "restore_settings", "step": "restore_settings:127.0.0.1:11023", "title": "Restore replica-priority (100) on 127.0.0.1:11023", "attempts": 1}', '01a2fe91-ad1b-77c4-90c3-a57472500e54', 'reeve'),
	(450, 61, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.step_started', '2027-01-10 07:48:10.784946+00', '{"kind": "await_sync", "step": "await_sync:127.0.0.1:11022", "nodes": ["127.0.0.1:11022"], "title": "Wait until 127.0.0.1:11022 has the data of 127.0.0.1:11023"}', '01a2fe91-ad1b-77c4-90c3-a57472500e54', 'reeve'),
	(376, 8, '01a2fe91-a149-76c3-9473-48cbaf15939a', 'tenant', 'plan.step_done', '2027-01-10 07:48:06.764188+00', '{"kind": "configure", "step": "configure:127.0.0.1:11031", "title": "Set appendonly to yes, maxmemory to 64mb, maxmemory-policy to noeviction, repl-backlog-size to 2mb, the replication login on 127.0.0.1:11031", "attempts": 1}', '01a2fe91-a15b-7713-a304-eaa370146cd9', 'reeve'),
	(377, 9, '01a2fe91-a149-76c3-9473-48cbaf15939a', 'tenant', 'plan.step_started', '2027-01-10 07:48:06.764271+00', '{"kind": "follow", "step": "follow:127.0.0.1:11031", "nodes": ["127.0.0.1:11031"], "title": "Make 127.0.0.1:11031 a replica of 127.0.0.1:11030"}', '01a2fe91-a15b-7713-a304-eaa370146cd9', 'reeve'),
	(378, 10, '01a2fe91-a149-76c3-9473-48cbaf15939a', 'tenant', 'plan.step_done', '2027-01-10 07:48:06.807995+00', '{"kind": "follow", "step": "follow:127.0.0.1:11031", "title": "Make 127.0.0.1:11031 a replica of 127.0.0.1:11030", "attempts": 1}', '01a2fe91-a15b-7713-a304-eaa370146cd9', 'reeve'),
	(379, 11, '01a2fe91-a149-76c3-9473-48cbaf15939a', 'tenant', 'plan.step_started', '2027-01-10 07:48:06.808118+00', '{"kind": "await_sync", "step": "await_sync:127.0.0.1:11031", "nodes": ["127.0.0.1:11031"], "title": "Wait until 127.0.0.1:11031 has the data of 127.0.0.1:11030"}', '01a2fe91-a15b-7713-a304-eaa370146cd9', 'reeve'),
	(380, 12, '01a2fe91-a149-76c3-9473-48cbaf15939a', 'tenant', 'plan.step_done', '2027-01-10 07:48:06.866851+00', '{"kind": "await_sync", "step": "await_sync:127.0.0.1:11031", "title": "Wait until 127.0.0.1:11031 has the data of 127.0.0.1:11030", "attempts": 1}', '01a2fe91-a15b-7713-a304-eaa370146cd9', 'reeve'),
	(381, 13, '01a2fe91-a149-76c3-9473-48cbaf15939a', 'tenant', 'plan.step_started', '2027-01-10 07:48:06.866919+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11030", "nodes": ["127.0.0.1:11030"], "title": "Write the settings of 127.0.0.1:11030 to its config file"}', '01a2fe91-a15b-7713-a304-eaa370146cd9', 'reeve'),
	(382, 14, '01a2fe91-a149-76c3-9473-48cbaf15939a', 'tenant', 'plan.step_started', '2027-01-10 07:48:06.866931+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11031", "nodes": ["127.0.0.1:11031"], "title": "Write the settings of 127.0.0.1:11031 to its config file"}', '01a2fe91-a15b-7713-a304-eaa370146cd9', 'reeve'),
	(401, 71, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.proposed', '2027-01-10 07:48:08.293816+00', '{"intent": "failover", "reason": null, "to_version": 3, "steps_total": 1, "from_version": 3}', '01a2fe91-a797-75ca-a52e-73b378142304', 'admin'),
	(402, 72, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.queued', '2027-01-10 07:48:08.293914+00', '{}', '01a2fe91-a797-75ca-a52e-73b378142304', 'admin'),
	(424, 94, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.succeeded', '2027-01-10 07:48:09.115318+00', '{"marks_left": 1}', '01a2fe91-aa36-766c-98db-eb2ddb7303d1', 'reeve'),
	(435, 54, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'plan.paused', '2027-01-10 07:48:09.520167+00', '{"marks_left": 0, "waiting_for": "operator"}', '01a2fe91-ab90-7168-80ad-2eecf136f68f', 'reeve'),
	(440, 51, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.step_done', '2027-01-10 07:48:09.757926+00', '{"kind": "set_temporary", "step": "set_temporary:127.0.0.1:11023", "title": "Set replica-priority to 1 on 127.0.0.1:11023 for a while", "attempts": 1}', '01a2fe91-ad1b-77c4-90c3-a57472500e54', 'reeve'),
	(441, 52, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.step_started', '2027-01-10 07:48:09.757997+00', '{"kind": "switch_over", "step": "switch_over:127.0.0.1:11023", "nodes": ["127.0.0.1:11026", "127.0.0.1:11023", "127.0.0.1:11022"], "title": "Have 127.0.0.1:11026 make 127.0.0.1:11023 primary in place of 127.0.0.1:11022"}', '01a2fe91-ad1b-77c4-90c3-a57472500e54', 'reeve'),
	(452, 63, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.step_done', '2027-01-10 07:48:10.914378+00', '{"kind": "await_sync", "step": "await_sync:127.0.0.1:11022", "title": "Wait until 127.0.0.1:11022 has the data of 127.0.0.1:11023", "attempts": 1}', '01a2fe91-ad1b-77c4-90c3-a57472500e54', 'reeve'),
	(453, 64, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.step_done', '2027-01-10 07:48:10.914467+00', '{"kind": "follow", "step": "follow:127.0.0.1:11022", "title": "Make 127.0.0.1:11022 a replica of 127.0.0.1:11023", "attempts": 1}', '01a2fe91-ad1b-77c4-90c3-a57472500e54', 'reeve'),
	(454, 65, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.step_started', '2027-01-10 07:48:10.914479+00', '{"kind": "await_watch", "step": "await_watch", "nodes": ["127.0.0.1:11024", "127.0.0.1:11025", "127.0.0.1:11026"], "title": "Wait until all 3 Sentinels know the deployment and could agree on a failover"}', '01a2fe91-ad1b-77c4-90c3-a57472500e54', 'reeve'),
	(383, 15, '01a2fe91-a149-76c3-9473-48cbaf15939a', 'tenant', 'plan.step_done', '2027-01-10 07:48:06.918282+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11030", "title": "Write the settings of 127.0.0.1:11030 to its config file", "attempts": 1}', '01a2fe91-a15b-7713-a304-eaa370146cd9', 'reeve'),
	(384, 16, '01a2fe91-a149-76c3-9473-48cbaf15939a', 'tenant', 'plan.step_done', '2027-01-10 07:48:06.918447+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11031", "title": "Write the settings of 127.0.0.1:11031 to its config file", "attempts": 1}', '01a2fe91-a15b-7713-a304-eaa370146cd9', 'reeve'),
	(397, 28, '01a2fe91-a149-76c3-9473-48cbaf15939a', 'tenant', 'plan.step_done', '2027-01-10 07:48:07.910385+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11030", "title": "Write the settings of 127.0.0.1:11030 to its config file", "attempts": 1}', '01a2fe91-a377-76dc-8ed9-adc7417499ed', 'reeve'),
	(398, 29, '01a2fe91-a149-76c3-9473-48cbaf15939a', 'tenant', 'plan.step_done', '2027-01-10 07:48:07.910482+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11031", "title": "Write the settings of 127.0.0.1:11031 to its config file", "attempts": 1}', '01a2fe91-a377-76dc-8ed9-adc7417499ed', 'reeve'),
	(430, 49, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'plan.started', '2027-01-10 07:48:09.357438+00', '{}', '01a2fe91-ab90-7168-80ad-2eecf136f68f', 'reeve'),
	(436, 47, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.proposed', '2027-01-10 07:48:09.63185+00', '{"intent": "failover", "reason": null, "to_version": 2, "steps_total": 6, "from_version": 2}', '01a2fe91-ad1b-77c4-90c3-a57472500e54', 'admin'),
	(437, 48, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.queued', '2027-01-10 07:48:09.631914+00', '{}', '01a2fe91-ad1b-77c4-90c3-a57472500e54', 'admin'),
	(439, 50, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.step_started', '2027-01-10 07:48:09.720498+00', '{"kind": "set_temporary", "step": "set_temporary:127.0.0.1:11023", "nodes": ["127.0.0.1:11023"], "title": "Set replica-priority to 1 on 127.0.0.1:11023 for a while"}', '01a2fe91-ad1b-77c4-90c3-a57472500e54', 'reeve'),
	(385, 17, '01a2fe91-a149-76c3-9473-48cbaf15939a', 'tenant', 'plan.succeeded', '2027-01-10 07:48:06.942267+00', '{"marks_left": 0}', '01a2fe91-a15b-7713-a304-eaa370146cd9', 'reeve'),
	(392, 23, '01a2fe91-a149-76c3-9473-48cbaf15939a', 'tenant', 'plan.step_done', '2027-01-10 07:48:07.537317+00', '{"kind": "give_user", "step": "give_user:tenant-app-a2238a12:127.0.0.1:11030", "title": "Give 127.0.0.1:11030 the user of `tenant-app-a2238a12` with its rights", "attempts": 1}', '01a2fe91-a377-76dc-8ed9-adc7417499ed', 'reeve'),
	(393, 24, '01a2fe91-a149-76c3-9473-48cbaf15939a', 'tenant', 'plan.step_started', '2027-01-10 07:48:07.537388+00', '{"kind": "give_user", "step": "give_user:tenant-app-a2238a12:127.0.0.1:11031", "nodes": ["127.0.0.1:11031"], "title": "Give 127.0.0.1:11031 the user of `tenant-app-a2238a12` with its rights"}', '01a2fe91-a377-76dc-8ed9-adc7417499ed', 'reeve'),
	(442, 53, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'failover.started', '2027-01-10 07:48:10.044446+00', '{"plan": "01a2fe91-ad1b-77c4-90c3-a57472500e54", "cause": "planned", "shard": "226e15a7-cbe7-57bd-92e3-51835eece035", "failover": "b1bf2a5f-824d-5464-b8ab-e822f78c8f78", "started_at": "2027-01-10T07:48:10.030845250Z", "detected_at": "2027-01-10T07:48:10.030845250Z", "detected_by": "01a2fe90-a40f-72fe-820b-07bf7b50f559", "old_primary": "127.0.0.1:11022"}', '01a2fe91-ad1b-77c4-90c3-a57472500e54', 'reeve'),
	(443, 54, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'failover.completed', '2027-01-10 07:48:10.044525+00', '{"plan": "01a2fe91-ad1b-77c4-90c3-a57472500e54", "cause": "planned", "shard": "226e15a7-cbe7-57bd-92e3-51835eece035", "failover": "b1bf2a5f-824d-5464-b8ab-e822f78c8f78", "detected_at": "2027-01-10T07:48:10.030845250Z", "detected_by": "01a2fe90-a40f-72fe-820b-07bf7b50f559", "new_primary": "127.0.0.1:11023", "old_primary": "127.0.0.1:11022", "completed_at": "2027-01-10T07:48:10.030845250Z", "unavailable_ms": {"at_most": 289, "at_least": 155}}', '01a2fe91-ad1b-77c4-90c3-a57472500e54', 'reeve'),
	(444, 55, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'primary.changed', '2027-01-10 07:48:10.044545+00', '{"plan": "01a2fe91-ad1b-77c4-90c3-a57472500e54", "cause": "planned", "shard": "226e15a7-cbe7-57bd-92e3-51835eece035", "failover": "b1bf2a5f-824d-5464-b8ab-e822f78c8f78", "detected_at": "2027-01-10T07:48:10.030845250Z", "detected_by": "01a2fe90-a40f-72fe-820b-07bf7b50f559", "new_primary": "127.0.0.1:11023", "old_primary": "127.0.0.1:11022", "completed_at": "2027-01-10T07:48:10.030845250Z", "unavailable_ms": {"at_most": 289, "at_least": 155}}', '01a2fe91-ad1b-77c4-90c3-a57472500e54', 'reeve'),
	(462, 95, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.proposed', '2027-01-10 07:48:11.309896+00', '{"intent": "reshard", "reason": null, "to_version": 5, "steps_total": 1, "from_version": 4}', '01a2fe91-b38b-757a-af84-410557c0410e', 'admin'),
	(463, 96, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.queued', '2027-01-10 07:48:11.309997+00', '{}', '01a2fe91-b38b-757a-af84-410557c0410e', 'admin'),
	(464, 97, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'topology.changed', '2027-01-10 07:48:11.310011+00', '{"parent": 4, "version": 5}', '01a2fe91-b38b-757a-af84-410557c0410e', 'admin'),
	(386, 18, '01a2fe91-a149-76c3-9473-48cbaf15939a', 'tenant', 'plan.proposed', '2027-01-10 07:48:07.171254+00', '{"intent": "replace_spec", "reason": null, "to_version": 2, "steps_total": 4, "from_version": 1}', '01a2fe91-a377-76dc-8ed9-adc7417499ed', 'admin'),
	(387, 19, '01a2fe91-a149-76c3-9473-48cbaf15939a', 'tenant', 'plan.queued', '2027-01-10 07:48:07.171487+00', '{}', '01a2fe91-a377-76dc-8ed9-adc7417499ed', 'admin'),
	(388, 20, '01a2fe91-a149-76c3-9473-48cbaf15939a', 'tenant', 'topology.changed', '2027-01-10 07:48:07.171504+00', '{"parent": 1, "version": 2}', '01a2fe91-a377-76dc-8ed9-adc7417499ed', 'admin'),
	(403, 73, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.started', '2027-01-10 07:48:08.411412+00', '{}', '01a2fe91-a797-75ca-a52e-73b378142304', 'reeve'),
	(404, 74, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_started', '2027-01-10 07:48:08.463604+00', '{"kind": "fail_over", "step": "fail_over:127.0.0.1:11017", "nodes": ["127.0.0.1:11017", "127.0.0.1:11014"], "title": "Make 127.0.0.1:11017 primary of shard 0 in place of 127.0.0.1:11014"}', '01a2fe91-a797-75ca-a52e-73b378142304', 'reeve'),
	(429, 48, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'node.up', '2027-01-10 07:48:09.339962+00', '{"node": "127.0.0.1:11021"}', NULL, 'reeve'),
	(432, 51, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'plan.step_done', '2027-01-10 07:48:09.449643+00', '{"kind": "configure", "step": "configure:127.0.0.1:11021", "title": "Set maxmemory to 64mb, the replication login on 127.0.0.1:11021", "attempts": 1}', '01a2fe91-ab90-7168-80ad-2eecf136f68f', 'reeve'),
	(433, 52, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'plan.step_started', '2027-01-10 07:48:09.44978+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11021", "nodes": ["127.0.0.1:11021"], "title": "Write the settings of 127.0.0.1:11021 to its config file"}', '01a2fe91-ab90-7168-80ad-2eecf136f68f', 'reeve'),
	(434, 53, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'plan.step_done', '2027-01-10 07:48:09.500223+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11021", "title": "Write the settings of 127.0.0.1:11021 to its config file", "attempts": 1}', '01a2fe91-ab90-7168-80ad-2eecf136f68f', 'reeve'),
	(445, 56, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.step_done', '2027-01-10 07:48:10.05824+00', '{"kind": "switch_over", "step": "switch_over:127.0.0.1:11023", "title": "Have 127.0.0.1:11026 make 127.0.0.1:11023 primary in place of 127.0.0.1:11022", "attempts": 1}', '01a2fe91-ad1b-77c4-90c3-a57472500e54', 'reeve'),
	(446, 57, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.step_started', '2027-01-10 07:48:10.058321+00', '{"kind": "release_writes", "step": "release_writes:127.0.0.1:11022", "nodes": ["127.0.0.1:11022"], "title": "Let writes to 127.0.0.1:11022 go on"}', '01a2fe91-ad1b-77c4-90c3-a57472500e54', 'reeve'),
	(389, 21, '01a2fe91-a149-76c3-9473-48cbaf15939a', 'tenant', 'plan.started', '2027-01-10 07:48:07.299715+00', '{}', '01a2fe91-a377-76dc-8ed9-adc7417499ed', 'reeve'),
	(461, 72, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.step_started', '2027-01-10 07:48:11.231502+00', '{"kind": "await_watch", "step": "await_watch", "nodes": ["127.0.0.1:11024", "127.0.0.1:11025", "127.0.0.1:11026"], "title": "Wait until all 3 Sentinels know the deployment and could agree on a failover"}', '01a2fe91-ad1b-77c4-90c3-a57472500e54', 'reeve'),
	(390, 55, '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', 'finding.opened', '2027-01-10 07:48:07.33782+00', '{"rule": "ambiguous_name", "title": "Clients ask for `queue`, which several topologies are called", "detail": "They get no answer, since nobody can tell which one they mean", "remedy": {"doc": "/docs/findings/ambiguous_name", "text": "Give the clients of each topology a token that is limited to it; or, in mode replication, another `master_name`.", "actions": [{"text": "Give the clients of each topology a token that is limited to it; or, in mode replication, another `master_name`."}]}, "finding": "01a2fe91-a41f-7069-bb06-a1ac2a99bd09", "subject": {}, "evidence": {"master_name": "queue"}, "severity": "warning"}', NULL, 'reeve'),
	(408, 78, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_done', '2027-01-10 07:48:08.765989+00', '{"kind": "fail_over", "step": "fail_over:127.0.0.1:11017", "title": "Make 127.0.0.1:11017 primary of shard 0 in place of 127.0.0.1:11014", "attempts": 1}', '01a2fe91-a797-75ca-a52e-73b378142304', 'reeve'),
	(414, 84, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_started', '2027-01-10 07:48:08.990352+00', '{"kind": "leave", "step": "leave:127.0.0.1:11014", "nodes": ["127.0.0.1:11014"], "title": "Take 127.0.0.1:11014 out of the topology"}', '01a2fe91-aa36-766c-98db-eb2ddb7303d1', 'reeve'),
	(447, 58, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.step_done', '2027-01-10 07:48:10.740022+00', '{"kind": "release_writes", "step": "release_writes:127.0.0.1:11022", "title": "Let writes to 127.0.0.1:11022 go on", "attempts": 1}', '01a2fe91-ad1b-77c4-90c3-a57472500e54', 'reeve'),
	(448, 59, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.step_started', '2027-01-10 07:48:10.740083+00', '{"kind": "restore_settings", "step": "restore_settings:127.0.0.1:11023", "nodes": ["127.0.0.1:11023"], "title": "Restore replica-priority (100) on 127.0.0.1:11023"}', '01a2fe91-ad1b-77c4-90c3-a57472500e54', 'reeve'),
	(458, 69, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.step_done', '2027-01-10 07:48:11.044662+00', '{"kind": "await_watch", "step": "await_watch", "title": "Wait until all 3 Sentinels know the deployment and could agree on a failover", "attempts": 1}', '01a2fe91-ad1b-77c4-90c3-a57472500e54', 'reeve'),
	(459, 70, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.step_started', '2027-01-10 07:48:11.044788+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11022", "nodes": ["127.0.0.1:11022"], "title": "Write the settings of 127.0.0.1:11022 to its config file, and disconnect its clients"}', '01a2fe91-ad1b-77c4-90c3-a57472500e54', 'reeve'),
	(460, 71, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.step_started', '2027-01-10 07:48:11.04481+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11023", "nodes": ["127.0.0.1:11023"], "title": "Write the settings of 127.0.0.1:11023 to its config file"}', '01a2fe91-ad1b-77c4-90c3-a57472500e54', 'reeve'),
	(466, 99, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_started', '2027-01-10 07:48:11.490593+00', '{"kind": "move_slots", "step": "move_slots:127.0.0.1:11016:127.0.0.1:11015", "nodes": ["127.0.0.1:11016", "127.0.0.1:11015"], "title": "Move 100 slots from 127.0.0.1:11016 to 127.0.0.1:11015"}', '01a2fe91-b38b-757a-af84-410557c0410e', 'reeve'),
	(391, 22, '01a2fe91-a149-76c3-9473-48cbaf15939a', 'tenant', 'plan.step_started', '2027-01-10 07:48:07.418593+00', '{"kind": "give_user", "step": "give_user:tenant-app-a2238a12:127.0.0.1:11030", "nodes": ["127.0.0.1:11030"], "title": "Give 127.0.0.1:11030 the user of `tenant-app-a2238a12` with its rights"}', '01a2fe91-a377-76dc-8ed9-adc7417499ed', 'reeve'),
	(400, 46, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'finding.opened', '2027-01-10 07:48:08.249826+00', '{"rule": "ambiguous_name", "title": "Clients ask for `queue`, which several topologies are called", "detail": "They get no answer, since nobody can tell which one they mean", "remedy": {"doc": "/docs/findings/ambiguous_name", "text": "Give the clients of each topology a token that is limited to it; or, in mode replication, another `master_name`.", "actions": [{"text": "Give the clients of each topology a token that is limited to it; or, in mode replication, another `master_name`."}]}, "finding": "01a2fe91-a7b7-7258-bd5c-b07859b18178", "subject": {}, "evidence": {"master_name": "queue"}, "severity": "warning"}', NULL, 'reeve'),
	(405, 75, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'failover.started', '2027-01-10 07:48:08.516278+00', '{"plan": "01a2fe91-a797-75ca-a52e-73b378142304", "cause": "planned", "shard": "78819cf9-4cd0-5f4e-a940-36ad1c1b7996", "failover": "b77f914d-e399-5a12-b638-b55268bdbe59", "started_at": "2027-01-10T07:48:08.497899936Z", "detected_at": "2027-01-10T07:48:08.497899936Z", "detected_by": "01a2fe90-a40f-72fe-820b-07bf7b50f559", "old_primary": "127.0.0.1:11014"}', '01a2fe91-a797-75ca-a52e-73b378142304', 'reeve'),
	(413, 83, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.started', '2027-01-10 07:48:08.950982+00', '{}', '01a2fe91-aa36-766c-98db-eb2ddb7303d1', 'reeve'),
	(425, 44, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'plan.proposed', '2027-01-10 07:48:09.248787+00', '{"intent": "add_replica", "reason": null, "to_version": 4, "steps_total": 5, "from_version": 3}', '01a2fe91-ab90-7168-80ad-2eecf136f68f', 'admin'),
	(426, 45, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'plan.queued', '2027-01-10 07:48:09.248909+00', '{}', '01a2fe91-ab90-7168-80ad-2eecf136f68f', 'admin'),
	(427, 46, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'node.registered', '2027-01-10 07:48:09.248925+00', '{"node": "01a2fe91-ab9a-7504-b525-ec143a613660", "zone": "c", "address": "127.0.0.1:11021"}', NULL, 'admin'),
	(428, 47, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'topology.changed', '2027-01-10 07:48:09.248942+00', '{"parent": 3, "version": 4}', '01a2fe91-ab90-7168-80ad-2eecf136f68f', 'admin'),
	(431, 50, '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', 'plan.step_started', '2027-01-10 07:48:09.416088+00', '{"kind": "configure", "step": "configure:127.0.0.1:11021", "nodes": ["127.0.0.1:11021"], "title": "Set maxmemory to 64mb, the replication login on 127.0.0.1:11021"}', '01a2fe91-ab90-7168-80ad-2eecf136f68f', 'reeve'),
	(394, 25, '01a2fe91-a149-76c3-9473-48cbaf15939a', 'tenant', 'plan.step_done', '2027-01-10 07:48:07.687094+00', '{"kind": "give_user", "step": "give_user:tenant-app-a2238a12:127.0.0.1:11031", "title": "Give 127.0.0.1:11031 the user of `tenant-app-a2238a12` with its rights", "attempts": 1}', '01a2fe91-a377-76dc-8ed9-adc7417499ed', 'reeve'),
	(395, 26, '01a2fe91-a149-76c3-9473-48cbaf15939a', 'tenant', 'plan.step_started', '2027-01-10 07:48:07.687304+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11030", "nodes": ["127.0.0.1:11030"], "title": "Write the settings of 127.0.0.1:11030 to its config file"}', '01a2fe91-a377-76dc-8ed9-adc7417499ed', 'reeve'),
	(396, 27, '01a2fe91-a149-76c3-9473-48cbaf15939a', 'tenant', 'plan.step_started', '2027-01-10 07:48:07.687452+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11031", "nodes": ["127.0.0.1:11031"], "title": "Write the settings of 127.0.0.1:11031 to its config file"}', '01a2fe91-a377-76dc-8ed9-adc7417499ed', 'reeve'),
	(415, 85, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_done', '2027-01-10 07:48:09.043327+00', '{"kind": "leave", "step": "leave:127.0.0.1:11014", "title": "Take 127.0.0.1:11014 out of the topology", "attempts": 1}', '01a2fe91-aa36-766c-98db-eb2ddb7303d1', 'reeve'),
	(416, 86, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_started', '2027-01-10 07:48:09.0434+00', '{"kind": "forget", "step": "forget:127.0.0.1:11015", "nodes": ["127.0.0.1:11015"], "title": "Have 127.0.0.1:11015 forget the old identity of 127.0.0.1:11014"}', '01a2fe91-aa36-766c-98db-eb2ddb7303d1', 'reeve'),
	(417, 87, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_started', '2027-01-10 07:48:09.043415+00', '{"kind": "forget", "step": "forget:127.0.0.1:11016", "nodes": ["127.0.0.1:11016"], "title": "Have 127.0.0.1:11016 forget the old identity of 127.0.0.1:11014"}', '01a2fe91-aa36-766c-98db-eb2ddb7303d1', 'reeve'),
	(418, 88, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_started', '2027-01-10 07:48:09.043424+00', '{"kind": "forget", "step": "forget:127.0.0.1:11017", "nodes": ["127.0.0.1:11017"], "title": "Have 127.0.0.1:11017 forget the old identity of 127.0.0.1:11014"}', '01a2fe91-aa36-766c-98db-eb2ddb7303d1', 'reeve'),
	(419, 89, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.step_started', '2027-01-10 07:48:09.043433+00', '{"kind": "forget", "step": "forget:127.0.0.1:11018", "nodes": ["127.0.0.1:11018"], "title": "Have 127.0.0.1:11018 forget the old identity of 127.0.0.1:11014"}', '01a2fe91-aa36-766c-98db-eb2ddb7303d1', 'reeve'),
	(451, 62, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.step_started', '2027-01-10 07:48:10.875549+00', '{"kind": "follow", "step": "follow:127.0.0.1:11022", "nodes": ["127.0.0.1:11022"], "title": "Make 127.0.0.1:11022 a replica of 127.0.0.1:11023"}', '01a2fe91-ad1b-77c4-90c3-a57472500e54', 'reeve'),
	(409, 79, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.succeeded', '2027-01-10 07:48:08.783114+00', '{"marks_left": 0}', '01a2fe91-a797-75ca-a52e-73b378142304', 'reeve'),
	(438, 49, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'plan.started', '2027-01-10 07:48:09.688795+00', '{}', '01a2fe91-ad1b-77c4-90c3-a57472500e54', 'reeve'),
	(465, 98, '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', 'plan.started', '2027-01-10 07:48:11.418921+00', '{}', '01a2fe91-b38b-757a-af84-410557c0410e', 'reeve'),
	(455, 66, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'sentinel.switched', '2027-01-10 07:48:10.978929+00', '{"epoch": 1, "sentinel": "127.0.0.1:11024", "detected_at": "2027-01-10T07:48:10.959912907Z", "new_primary": "127.0.0.1:11023", "old_primary": "127.0.0.1:11022"}', NULL, 'reeve'),
	(456, 67, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'sentinel.switched', '2027-01-10 07:48:10.979092+00', '{"epoch": 1, "sentinel": "127.0.0.1:11025", "detected_at": "2027-01-10T07:48:10.959912907Z", "new_primary": "127.0.0.1:11023", "old_primary": "127.0.0.1:11022"}', NULL, 'reeve'),
	(457, 68, '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', 'sentinel.switched', '2027-01-10 07:48:10.979106+00', '{"epoch": 1, "sentinel": "127.0.0.1:11026", "detected_at": "2027-01-10T07:48:10.959912907Z", "new_primary": "127.0.0.1:11023", "old_primary": "127.0.0.1:11022"}', NULL, 'reeve');


--
-- Data for Name: findings; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.findings VALUES
	('01a2fe90-f585-759c-a281-7414885a8eaa', '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'drift', 'warning', 'The nodes of `cache` are not as wanted', 'Make 127.0.0.1:11007 a replica of 127.0.0.1:11006', '{"differences": [{"key": "follow:127.0.0.1:11007", "detail": "Make 127.0.0.1:11007 a replica of 127.0.0.1:11006"}]}', '{}', '{"text": "Make the nodes as the current version wants them.", "intent": {"kind": "repair"}, "actions": [{"text": "Make the nodes as the current version wants them.", "intent": {"kind": "repair"}}, {"text": "Or go back to the previous version of the spec.", "intent": {"kind": "revert", "version": 2}}]}', '2027-01-10 07:47:22.630595+00', '2027-01-10 07:47:22.630595+00', NULL, 'told'),
	('01a2fe90-ecba-76df-95ab-3c8ca0fcdc7c', '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'lost_data', 'warning', '127.0.0.1:11006 lost all its data in a restart', '127.0.0.1:11006 went from 1 key to 0: it started empty, so its keys hold only what clients have written since. Connected replicas replicate that', '{"node": "127.0.0.1:11006", "keys_after": 0, "noticed_at": "2027-01-10T07:47:20.300441943Z", "keys_before": 1}', '{"node": "127.0.0.1:11006"}', '{"text": "A replica that is down or cut off may still have the data: copy its files, or its keys (`redis-cli --rdb`), before it connects. Otherwise have the applications write it again.", "actions": [{"text": "A replica that is down or cut off may still have the data: copy its files, or its keys (`redis-cli --rdb`), before it connects. Otherwise have the applications write it again."}]}', '2027-01-10 07:47:20.378887+00', '2027-01-10 07:47:20.378887+00', NULL, 'told'),
	('01a2fe91-7705-7582-8bf2-95fa899910fd', '01a2fe91-2c5d-7386-9f5b-152b00013349', 'no_replica', 'info', 'Shards have no replica', 'When the node of shard 0, 1, 2 and 3 fails, no other member has its data', '{"shards": ["0", "1", "2", "3"]}', '{}', '{"text": "Give each a replica: a new node, or a spare one.", "actions": [{"text": "Give each a replica: a new node, or a spare one.", "template": {"kind": "add_replica"}}, {"text": "If the data may be lost, mute this."}]}', '2027-01-10 07:47:55.782081+00', '2027-01-10 07:48:09.153609+00', NULL, 'listed'),
	('01a2fe91-1706-759b-8a19-3103b1e31730', '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'no_persistence', 'info', 'Primaries keep nothing on disk', 'On 127.0.0.1:11006 neither snapshots nor an append-only file are written. A primary that is restarted before a replica has taken over is empty, and the replicas replicate that', '{"primaries": ["127.0.0.1:11006"]}', '{}', '{"text": "This plan turns the append-only file on. If the nodes are started with `--appendonly no`, change that too.", "intent": {"kind": "apply_settings", "settings": {"appendonly": "yes"}}, "actions": [{"text": "This plan turns the append-only file on. If the nodes are started with `--appendonly no`, change that too.", "intent": {"kind": "apply_settings", "settings": {"appendonly": "yes"}}}, {"text": "If the data may be lost, mute this."}]}', '2027-01-10 07:47:31.206379+00', '2027-01-10 07:47:31.206379+00', NULL, 'listed'),
	('01a2fe91-170e-760c-85f7-d450d3ad75f3', '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'unlimited_memory', 'info', 'Nodes have no memory limit', '`maxmemory` is 0 on 127.0.0.1:11006 and 127.0.0.1:11007: memory grows until the system ends the process', '{"nodes": ["127.0.0.1:11006", "127.0.0.1:11007"]}', '{}', '{"text": "Set `maxmemory` below what the machine has for each node: this plan gives each 7230 MiB, at which it evicts keys or refuses writes, as `maxmemory-policy` says. Where other programs run there, or a container has a lower limit, choose less.", "intent": {"kind": "apply_settings", "settings": {"maxmemory": "7230mb"}}, "actions": [{"text": "Set `maxmemory` below what the machine has for each node: this plan gives each 7230 MiB, at which it evicts keys or refuses writes, as `maxmemory-policy` says. Where other programs run there, or a container has a lower limit, choose less.", "intent": {"kind": "apply_settings", "settings": {"maxmemory": "7230mb"}}}]}', '2027-01-10 07:47:31.214656+00', '2027-01-10 07:47:31.214656+00', NULL, 'listed'),
	('01a2fe91-22ae-71eb-9106-f8a8d1d62a3b', '01a2fe90-f039-753a-abf3-69a746cd8e6e', 'unlimited_memory', 'info', 'Nodes have no memory limit', '`maxmemory` is 0 on 127.0.0.1:11012: memory grows until the system ends the process', '{"nodes": ["127.0.0.1:11012"]}', '{}', '{"text": "Set `maxmemory` below what the machine has for each node: this plan gives each 7230 MiB, at which it evicts keys or refuses writes, as `maxmemory-policy` says. Where other programs run there, or a container has a lower limit, choose less.", "intent": {"kind": "apply_settings", "settings": {"maxmemory": "7230mb"}}, "actions": [{"text": "Set `maxmemory` below what the machine has for each node: this plan gives each 7230 MiB, at which it evicts keys or refuses writes, as `maxmemory-policy` says. Where other programs run there, or a container has a lower limit, choose less.", "intent": {"kind": "apply_settings", "settings": {"maxmemory": "7230mb"}}}]}', '2027-01-10 07:47:34.190916+00', '2027-01-10 07:47:34.190917+00', NULL, 'listed'),
	('01a2fe91-775d-7599-9988-7fcd5f2f50e2', '01a2fe91-2c5d-7386-9f5b-152b00013349', 'no_backup', 'info', 'The data has no backup', 'Replicas and append-only files follow a FLUSHALL or a faulty release at once, and the spec asks for no backups', '{}', '{}', '{"text": "Add `backup: {}` to the spec for one each night, or `backup: {continuous: true}` to get back any second. `reeve backup orders --schedule ''0 2 * * *''`", "actions": [{"text": "Add `backup: {}` to the spec for one each night, or `backup: {continuous: true}` to get back any second.", "command": "reeve backup orders --schedule ''0 2 * * *''"}, {"text": "If other tools back it up, or the data may be lost, mute this."}]}', '2027-01-10 07:47:55.86965+00', '2027-01-10 07:47:55.86965+00', NULL, 'listed'),
	('01a2fe90-ecad-74f1-aa4e-053588ee0d28', '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'emptied_primary', 'critical', '127.0.0.1:11006 is primary without the 1 keys that its shard had', '127.0.0.1:11006 was restarted or promoted with none, or few, of the 1 keys that the primary before had at offset 53; 127.0.0.1:11007 still holds keys', '{"node": "127.0.0.1:11006", "run_id": "6dbd10d6f237b46deedb36d54125a3c36fdeaa9f", "keys_before": 1, "offset_before": 53, "nodes_with_keys": ["127.0.0.1:11007"]}', '{"node": "127.0.0.1:11006", "shard": "ff697a83-a00f-5e30-a2c8-75a7fcbc88e3"}', '{"text": "Have 127.0.0.1:11007 take over before it syncs from 127.0.0.1:11006.", "actions": [{"text": "Have 127.0.0.1:11007 take over before it syncs from 127.0.0.1:11006.", "intent": {"to": "127.0.0.1:11007", "kind": "failover", "method": "force"}}]}', '2027-01-10 07:47:20.365449+00', '2027-01-10 07:48:09.334562+00', NULL, 'told'),
	('01a2fe91-285e-723a-8a05-f53ef209185e', '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'no_persistence', 'info', 'A restart of a primary undoes writes, on its replicas too', 'On 127.0.0.1:11008 no append-only file is written. A primary that is restarted before a replica has taken over, as systemd and Kubernetes do, lacks all that came after its last snapshot, and the replicas replicate that', '{"primaries": ["127.0.0.1:11008"]}', '{}', '{"text": "This plan turns the append-only file on. If the nodes are started with `--appendonly no`, change that too.", "intent": {"kind": "apply_settings", "settings": {"appendonly": "yes"}}, "actions": [{"text": "This plan turns the append-only file on. If the nodes are started with `--appendonly no`, change that too.", "intent": {"kind": "apply_settings", "settings": {"appendonly": "yes"}}}, {"text": "If the data may be lost, mute this."}]}', '2027-01-10 07:47:35.649582+00', '2027-01-10 07:47:35.649582+00', NULL, 'listed'),
	('01a2fe91-287d-73b8-bc9b-54842d7f4364', '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'unlimited_memory', 'info', 'Nodes have no memory limit', '`maxmemory` is 0 on 127.0.0.1:11008 and 127.0.0.1:11010: memory grows until the system ends the process', '{"nodes": ["127.0.0.1:11008", "127.0.0.1:11010"]}', '{}', '{"text": "Set `maxmemory` below what the machine has for each node: this plan gives each 4820 MiB, at which it evicts keys or refuses writes, as `maxmemory-policy` says. Where other programs run there, or a container has a lower limit, choose less.", "intent": {"kind": "apply_settings", "settings": {"maxmemory": "4820mb"}}, "actions": [{"text": "Set `maxmemory` below what the machine has for each node: this plan gives each 4820 MiB, at which it evicts keys or refuses writes, as `maxmemory-policy` says. Where other programs run there, or a container has a lower limit, choose less.", "intent": {"kind": "apply_settings", "settings": {"maxmemory": "4820mb"}}}]}', '2027-01-10 07:47:35.677646+00', '2027-01-10 07:47:35.677646+00', NULL, 'listed'),
	('01a2fe91-2842-71cd-9c40-f4ff14722e11', '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'unreachable_node', 'warning', '127.0.0.1:11009 does not answer', '127.0.0.1:11009 does not answer (connection refused): start it, or correct the address or the firewall. Shard 0 has 1 replica left', '{"code": "unreachable", "node": "127.0.0.1:11009", "since": "2027-01-10T07:47:23.537267253Z", "message": "connection refused"}', '{"node": "127.0.0.1:11009"}', '{"text": "Start 127.0.0.1:11009 again. If it is gone for good, put another node in its place. Or take it out.", "intent": {"kind": "remove_replica", "node": "127.0.0.1:11009"}, "actions": [{"text": "Start 127.0.0.1:11009 again."}, {"text": "If it is gone for good, put another node in its place.", "template": {"kind": "replace_node", "node": "127.0.0.1:11009"}}, {"text": "Or take it out.", "intent": {"kind": "remove_replica", "node": "127.0.0.1:11009"}}]}', '2027-01-10 07:47:35.61924+00', '2027-01-10 07:47:39.626247+00', NULL, 'told'),
	('01a2fe91-770f-737a-b00d-dbe2f81c488f', '01a2fe91-2c5d-7386-9f5b-152b00013349', 'no_persistence', 'info', 'A restart of a primary undoes writes, on its replicas too', 'On 127.0.0.1:11017 no append-only file is written. A primary that is restarted before a replica has taken over, as systemd and Kubernetes do, lacks all that came after its last snapshot, and the replicas replicate that', '{"primaries": ["127.0.0.1:11017"]}', '{}', '{"text": "This plan turns the append-only file on. If the nodes are started with `--appendonly no`, change that too.", "intent": {"kind": "apply_settings", "settings": {"appendonly": "yes"}}, "actions": [{"text": "This plan turns the append-only file on. If the nodes are started with `--appendonly no`, change that too.", "intent": {"kind": "apply_settings", "settings": {"appendonly": "yes"}}}, {"text": "If the data may be lost, mute this."}]}', '2027-01-10 07:47:55.800496+00', '2027-01-10 07:48:08.829239+00', '2027-01-10 07:48:09.173653+00', 'listed'),
	('01a2fe91-a79e-7186-b511-830c0cec4438', '01a2fe91-6404-72f6-a638-9964cd551ab6', 'no_persistence', 'info', 'A restart of a primary undoes writes, on its replicas too', 'On 127.0.0.1:11022 no append-only file is written. A primary that is restarted before a replica has taken over, as systemd and Kubernetes do, lacks all that came after its last snapshot, and the replicas replicate that', '{"primaries": ["127.0.0.1:11022"]}', '{}', '{"text": "This plan turns the append-only file on. If the nodes are started with `--appendonly no`, change that too.", "intent": {"kind": "apply_settings", "settings": {"appendonly": "yes"}}, "actions": [{"text": "This plan turns the append-only file on. If the nodes are started with `--appendonly no`, change that too.", "intent": {"kind": "apply_settings", "settings": {"appendonly": "yes"}}}, {"text": "If the data may be lost, mute this."}]}', '2027-01-10 07:48:08.222308+00', '2027-01-10 07:48:08.222308+00', NULL, 'listed'),
	('01a2fe91-a7a4-7187-bfac-1d2816356330', '01a2fe91-6404-72f6-a638-9964cd551ab6', 'unlimited_memory', 'info', 'Nodes have no memory limit', '`maxmemory` is 0 on 127.0.0.1:11022 and 127.0.0.1:11023: memory grows until the system ends the process', '{"nodes": ["127.0.0.1:11022", "127.0.0.1:11023"]}', '{}', '{"text": "Set `maxmemory` below what the machine has for each node: this plan gives each 7230 MiB, at which it evicts keys or refuses writes, as `maxmemory-policy` says. Where other programs run there, or a container has a lower limit, choose less.", "intent": {"kind": "apply_settings", "settings": {"maxmemory": "7230mb"}}, "actions": [{"text": "Set `maxmemory` below what the machine has for each node: this plan gives each 7230 MiB, at which it evicts keys or refuses writes, as `maxmemory-policy` says. Where other programs run there, or a container has a lower limit, choose less.", "intent": {"kind": "apply_settings", "settings": {"maxmemory": "7230mb"}}}]}', '2027-01-10 07:48:08.22826+00', '2027-01-10 07:48:08.22826+00', NULL, 'listed'),
	('01a2fe91-76f9-77da-b2ae-64ca0d529bf5', '01a2fe91-2c5d-7386-9f5b-152b00013349', 'majority_in_one_zone', 'info', 'Zone b has half of the primaries or more', '2 of 4 primaries are in zone b: when it fails, the others are no majority, and nobody takes over anywhere', '{"all": 4, "zone": "b", "there": 2}', '{}', '{"text": "Put nodes of one more zone in the place of some here, so that no zone has half of them.", "actions": [{"text": "Put nodes of one more zone in the place of some here, so that no zone has half of them.", "template": {"kind": "replace_node"}}]}', '2027-01-10 07:47:55.769605+00', '2027-01-10 07:47:55.769605+00', NULL, 'listed'),
	('01a2fe91-8a80-755b-b35a-c5cde8c13086', '01a2fe91-52de-74e4-81f0-957d908bd434', 'no_persistence', 'info', 'A restart of a primary undoes writes, on its replicas too', 'On 127.0.0.1:11019 no append-only file is written. A primary that is restarted before a replica has taken over, as systemd and Kubernetes do, lacks all that came after its last snapshot, and the replicas replicate that', '{"primaries": ["127.0.0.1:11019"]}', '{}', '{"text": "This plan turns the append-only file on. If the nodes are started with `--appendonly no`, change that too.", "intent": {"kind": "apply_settings", "settings": {"appendonly": "yes"}}, "actions": [{"text": "This plan turns the append-only file on. If the nodes are started with `--appendonly no`, change that too.", "intent": {"kind": "apply_settings", "settings": {"appendonly": "yes"}}}, {"text": "If the data may be lost, mute this."}]}', '2027-01-10 07:48:00.768723+00', '2027-01-10 07:48:00.768723+00', NULL, 'listed'),
	('01a2fe91-8a85-7072-94e6-748ffe29cf76', '01a2fe91-52de-74e4-81f0-957d908bd434', 'no_backup', 'info', 'The data has no backup', 'Replicas and append-only files follow a FLUSHALL or a faulty release at once, and the spec asks for no backups', '{}', '{}', '{"text": "Add `backup: {}` to the spec for one each night, or `backup: {continuous: true}` to get back any second. `reeve backup sessions --schedule ''0 2 * * *''`", "actions": [{"text": "Add `backup: {}` to the spec for one each night, or `backup: {continuous: true}` to get back any second.", "command": "reeve backup sessions --schedule ''0 2 * * *''"}, {"text": "If other tools back it up, or the data may be lost, mute this."}]}', '2027-01-10 07:48:00.774086+00', '2027-01-10 07:48:00.774086+00', NULL, 'listed'),
	('01a2fe91-773f-772b-96f7-388ed011568d', '01a2fe91-2c5d-7386-9f5b-152b00013349', 'unlimited_memory', 'info', 'Nodes have no memory limit', '`maxmemory` is 0 on 127.0.0.1:11015, 127.0.0.1:11016, 127.0.0.1:11017 and 127.0.0.1:11018: memory grows until the system ends the process', '{"nodes": ["127.0.0.1:11015", "127.0.0.1:11016", "127.0.0.1:11017", "127.0.0.1:11018"]}', '{}', '{"text": "Set `maxmemory` below what the machine has for each node: this plan gives each 3615 MiB, at which it evicts keys or refuses writes, as `maxmemory-policy` says. Where other programs run there, or a container has a lower limit, choose less.", "intent": {"kind": "apply_settings", "settings": {"maxmemory": "3615mb"}}, "actions": [{"text": "Set `maxmemory` below what the machine has for each node: this plan gives each 3615 MiB, at which it evicts keys or refuses writes, as `maxmemory-policy` says. Where other programs run there, or a container has a lower limit, choose less.", "intent": {"kind": "apply_settings", "settings": {"maxmemory": "3615mb"}}}]}', '2027-01-10 07:47:55.840117+00', '2027-01-10 07:48:09.18059+00', NULL, 'listed'),
	('01a2fe91-264b-7600-9a36-8cce425607f0', '01a2fe90-f039-753a-abf3-69a746cd8e6e', 'no_primary', 'critical', 'Shard 0 has no primary that answers', '127.0.0.1:11011 does not answer (connection refused); 127.0.0.1:11012 waits for 127.0.0.1:11011, with 0 keys; nobody takes its writes', '{"shard": "40b4d05d-31f2-506c-a4ee-6e5cf10d8632", "writes": "none", "members": ["127.0.0.1:11011 does not answer (connection refused)", "127.0.0.1:11012 waits for 127.0.0.1:11011, with 0 keys"]}', '{"shard": "40b4d05d-31f2-506c-a4ee-6e5cf10d8632"}', '{"text": "Force a failover: 127.0.0.1:11012 takes over, and what it had not replicated yet is lost.", "intent": {"to": "127.0.0.1:11012", "kind": "failover", "shard": "0", "method": "force"}, "actions": [{"text": "Force a failover: 127.0.0.1:11012 takes over, and what it had not replicated yet is lost.", "intent": {"to": "127.0.0.1:11012", "kind": "failover", "shard": "0", "method": "force"}}]}', '2027-01-10 07:47:35.117102+00', '2027-01-10 07:48:09.80681+00', NULL, 'told'),
	('01a2fe91-a41f-7069-bb06-a1ac2a99bd09', '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'ambiguous_name', 'warning', 'Clients ask for `queue`, which several topologies are called', 'They get no answer, since nobody can tell which one they mean', '{"master_name": "queue"}', '{}', '{"text": "Give the clients of each topology a token that is limited to it; or, in mode replication, another `master_name`.", "actions": [{"text": "Give the clients of each topology a token that is limited to it; or, in mode replication, another `master_name`."}]}', '2027-01-10 07:48:07.327715+00', '2027-01-10 07:48:07.327715+00', NULL, 'told'),
	('01a2fe91-a798-7609-9b65-bcdefe94844e', '01a2fe91-6404-72f6-a638-9964cd551ab6', 'unwise_sentinels', 'info', 'The Sentinels could survive more', 'a Sentinel takes a primary for dead after 1000 ms, which is no longer than it waits between two pings: right after a failover it may depose the new primary too, and writes to that one are lost', '{"concerns": [{"code": "hasty_sentinels", "message": "a Sentinel takes a primary for dead after 1000 ms, which is no longer than it waits between two pings: right after a failover it may depose the new primary too, and writes to that one are lost"}]}', '{}', '{"text": "Have three Sentinels or more, an odd number, each on a machine of its own.", "actions": [{"text": "Have three Sentinels or more, an odd number, each on a machine of its own.", "template": {"kind": "add_sentinel"}}, {"text": "Leave `quorum` out of the spec, and name a `down_after_ms` of 2000 or more and a `failover_timeout_ms` of 10000 or more there."}]}', '2027-01-10 07:48:08.216659+00', '2027-01-10 07:48:08.216659+00', NULL, 'listed'),
	('01a2fe91-a7b7-7258-bd5c-b07859b18178', '01a2fe91-6404-72f6-a638-9964cd551ab6', 'ambiguous_name', 'warning', 'Clients ask for `queue`, which several topologies are called', 'They get no answer, since nobody can tell which one they mean', '{"master_name": "queue"}', '{}', '{"text": "Give the clients of each topology a token that is limited to it; or, in mode replication, another `master_name`.", "actions": [{"text": "Give the clients of each topology a token that is limited to it; or, in mode replication, another `master_name`."}]}', '2027-01-10 07:48:08.247469+00', '2027-01-10 07:48:08.247469+00', NULL, 'told');


--
-- Data for Name: forks; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: former_topologies; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.former_topologies VALUES
	('01a2fe90-a536-7502-9a1f-6ce8be5fd18e', '01a2fe90-a526-703f-a5aa-70d7e4a9fb7b', '{}'),
	('01a2fe90-a538-723e-92d8-283670566d06', '01a2fe90-a526-703f-a5aa-70d7e4a9fb7b', '{}');


--
-- Data for Name: generated_credentials; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.generated_credentials VALUES
	('tenant-default-ce808e49', 'tenant', '2999-01-01 00:00:00+00'),
	('tenant-app-a2238a12', 'tenant', '2999-01-01 00:00:00+00');


--
-- Data for Name: history; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.history VALUES
	('01a2fe90-deee-76b0-97b1-96a5a3f43dec', 60, '2027-01-10 07:47:00+00', '{"127.0.0.1:11006": {"keys": [1, 0], "clients": [2, 2], "lag_bytes": [null, null], "memory_bytes": [1471456, 1380160], "operations_per_second": [112, 0]}, "127.0.0.1:11007": {"keys": [1, 1], "clients": [3, 2], "lag_bytes": [0, 0], "memory_bytes": [1517976, 1493408], "operations_per_second": [11, 0]}}'),
	('01a2fe90-ee63-779c-990c-cdd0c65f94a8', 60, '2027-01-10 07:47:00+00', '{"127.0.0.1:11008": {"keys": [27, 0], "clients": [6, 2], "lag_bytes": [74, null], "memory_bytes": [1779368, 1695760], "operations_per_second": [224, 1]}, "127.0.0.1:11009": {"keys": [27], "clients": [4], "lag_bytes": [0], "memory_bytes": [1676960], "operations_per_second": [47]}, "127.0.0.1:11010": {"keys": [27, 0], "clients": [5, 2], "lag_bytes": [0, 0], "memory_bytes": [1556544, 1499856], "operations_per_second": [140, 1]}}'),
	('01a2fe90-f039-753a-abf3-69a746cd8e6e', 60, '2027-01-10 07:47:00+00', '{"127.0.0.1:11011": {"keys": [0], "clients": [2], "lag_bytes": [null], "memory_bytes": [1418040], "operations_per_second": [4]}, "127.0.0.1:11012": {"keys": [0, 0], "clients": [3, 2], "lag_bytes": [0, null], "memory_bytes": [1423240, 1423240], "operations_per_second": [464, 0]}}'),
	('01a2fe91-2c5d-7386-9f5b-152b00013349', 60, '2027-01-10 07:47:00+00', '{"127.0.0.1:11014": {"keys": [6, 6], "clients": [3, 2], "lag_bytes": [null, null], "memory_bytes": [2556416, 2528808], "operations_per_second": [4603, 1]}, "127.0.0.1:11015": {"keys": [10, 6], "clients": [3, 2], "lag_bytes": [null, null], "memory_bytes": [2661288, 2598600], "operations_per_second": [5117, 0]}, "127.0.0.1:11016": {"keys": [14, 9], "clients": [3, 2], "lag_bytes": [null, null], "memory_bytes": [2667648, 2604960], "operations_per_second": [4774, 0]}, "127.0.0.1:11017": {"keys": [6, 6], "clients": [3, 3], "lag_bytes": [0, 0], "memory_bytes": [2160480, 2117520], "operations_per_second": [6, 0]}, "127.0.0.1:11018": {"keys": [9, 9], "clients": [3, 2], "lag_bytes": [null, null], "memory_bytes": [2283032, 2238760], "operations_per_second": [11979, 0]}}'),
	('01a2fe91-52de-74e4-81f0-957d908bd434', 60, '2027-01-10 07:47:00+00', '{"127.0.0.1:11019": {"keys": [1, 1], "clients": [3, 3], "lag_bytes": [null, null], "memory_bytes": [1643120, 1600128], "operations_per_second": [10, 1]}, "127.0.0.1:11020": {"keys": [1, 1], "clients": [3, 3], "lag_bytes": [0, 0], "memory_bytes": [1555288, 1478784], "operations_per_second": [8, 0]}}'),
	('01a2fe91-6404-72f6-a638-9964cd551ab6', 60, '2027-01-10 07:47:00+00', '{"127.0.0.1:11022": {"keys": [0, 0], "clients": [8, 8], "lag_bytes": [null, null], "memory_bytes": [1649648, 1613312], "operations_per_second": [25, 6]}, "127.0.0.1:11023": {"keys": [0, 0], "clients": [9, 9], "lag_bytes": [0, 0], "memory_bytes": [1658984, 1658240], "operations_per_second": [26, 10]}}'),
	('01a2fe91-8277-7181-979a-4fb18b44eca0', 60, '2027-01-10 07:47:00+00', '{"127.0.0.1:11028": {"keys": [2, 2], "clients": [2, 2], "lag_bytes": [null, null], "memory_bytes": [1453072, 1422136], "operations_per_second": [26, 1]}}');


--
-- Data for Name: idempotency_keys; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.idempotency_keys VALUES
	('01a2fe90-a406-7570-af7d-9ade64ddf617', 'the-limited-token', '\x1709bd334c8b0f2d11fd66ea64c6699df9cb0c18e52d6a69d2eac595e34fd2bf', '01a2fe90-a4c6-75a1-a81c-c87052a5fea4', '2027-01-10 07:47:16.962292+00', '\x66edf59fb10dcb11a04aacdd', '\x3cd2e0db4156a14c7db54a364b0de425e2fd54448544406068a0f951343f37563e695c477f9ddc5dcb54d204de5f9ab0f54c6035566aa56a526c38439109c3bfacc0347cb1bae8ef5e802199145571ea087a89284b8a609113ee1a6d64a68eb2db7d1aa7c60487bb03fb0d59dc72111039e158d865f28f5e985397cea83fa77b0ac443efa073734593721397d1a3214879f3b8bd88f27c1fb9f22e2ed9fe0e8ed1d953dec42b144f0797ac975c6bc589a36bedd1627f673b902e2604449754193719d58450beeb84b78d0c0cab22400c7eb7315d693357f197d4b3450dad4df3e17792625e6b227ef2e86d7aa2881e89d1768f7952f0c4b2dcdfb7084793f641bfd9225941c8235ead538a905b6a5a9c4ed89e74f962be6b46d9967b053d21d24d4bf0deb4da5c60cce6baab89d006b97341bdbd4306cfb61f030f15d4f9739899e33a33ebf76a4148504a9d2a449bb233bb94290b20d454b156a58d1478204b56b8e6e74377b46043d3231144f3d14559b35698b94d66e7bc22f7bc5bafa66ed59be21b91d7fe564e6f35451b98a66857e7820c1582ba060d04402381386e2dfdc24658d88a7f4bdeb00dee77c3818322ae862c35f653eca84c8b815e236bed6f6beb144b68f6', '2999-01-01 00:00:00+00');


--
-- Data for Name: installation; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.installation VALUES
	('5d1bea61-e7f2-455e-bc8b-1c470cbdb12d', true);


--
-- Data for Name: instances; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.instances VALUES
	('01a2fe90-a40f-72fe-820b-07bf7b50f559', 'recorded', 27348, '127.0.0.1:37277', '0.1.0', '2027-01-10 07:47:01.801514+00', '2027-01-10 07:48:10.710138+00', '2999-01-01 00:00:00+00', '{UUV2dyrBrAdE_tG5}', '127.0.0.1:11003');


--
-- Data for Name: key_reports; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.key_reports VALUES
	('01a2fe91-948c-762b-86f5-03b3879ef303', '01a2fe91-8277-7181-979a-4fb18b44eca0', '{"id": "01a2fe91-948c-762b-86f5-03b3879ef303", "keys": 2, "bytes": 112, "error": null, "state": "succeeded", "types": [{"keys": 2, "type": "string", "bytes": 112}], "backup": null, "shards": [{"id": "02d3e84d-06f1-5c96-bcf4-20d0020cb516", "keys": 2, "node": "127.0.0.1:11028", "bytes": 112, "index": 0, "busiest_slot": null, "fullest_slot": null, "ops_per_second": 14.0}], "biggest": [{"key": "in-archive", "slot": null, "type": "string", "bytes": 56, "shard": 0, "database": 0, "elements": 1}, {"key": "in-backup", "slot": null, "type": "string", "bytes": 56, "shard": 0, "database": 0, "elements": 1}], "hottest": [], "seconds": 5, "prefixes": [{"keys": 2, "bytes": 112, "prefix": "", "without_expiry": 2}], "topology": "ledger", "created_at": "2027-01-10T07:48:03.340842727Z", "blind_spots": ["Reads are not seen by key, since they are not replicated. They count in the load of each shard."], "finished_at": "2027-01-10T07:48:08.452373711Z", "requested_by": "admin", "without_expiry": 2}');


--
-- Data for Name: latest_observations; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: latest_sightings; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: leases; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.leases VALUES
	('01a2fe90-deee-76b0-97b1-96a5a3f43dec', '01a2fe90-a40f-72fe-820b-07bf7b50f559', 1, '2027-01-10 07:47:16.879491+00', '2999-01-01 00:00:00+00'),
	('01a2fe91-52de-74e4-81f0-957d908bd434', '01a2fe90-a40f-72fe-820b-07bf7b50f559', 1, '2027-01-10 07:47:46.635759+00', '2999-01-01 00:00:00+00'),
	('01a2fe90-f039-753a-abf3-69a746cd8e6e', '01a2fe90-a40f-72fe-820b-07bf7b50f559', 3, '2027-01-10 07:47:36.085348+00', '2999-01-01 00:00:00+00'),
	('01a2fe91-a149-76c3-9473-48cbaf15939a', '01a2fe90-a40f-72fe-820b-07bf7b50f559', 1, '2027-01-10 07:48:06.645603+00', '2999-01-01 00:00:00+00'),
	('01a2fe91-8277-7181-979a-4fb18b44eca0', '01a2fe90-a40f-72fe-820b-07bf7b50f559', 1, '2027-01-10 07:47:58.777772+00', '2999-01-01 00:00:00+00'),
	('01a2fe90-ee63-779c-990c-cdd0c65f94a8', '01a2fe90-a40f-72fe-820b-07bf7b50f559', 3, '2027-01-10 07:47:35.761615+00', '2999-01-01 00:00:00+00'),
	('01a2fe91-94f7-731b-8cd5-9a11915331df', '01a2fe90-a40f-72fe-820b-07bf7b50f559', 1, '2027-01-10 07:48:03.479192+00', '2999-01-01 00:00:00+00'),
	('01a2fe91-2c5d-7386-9f5b-152b00013349', '01a2fe90-a40f-72fe-820b-07bf7b50f559', 1, '2027-01-10 07:47:36.785218+00', '2999-01-01 00:00:00+00'),
	('01a2fe91-6404-72f6-a638-9964cd551ab6', '01a2fe90-a40f-72fe-820b-07bf7b50f559', 1, '2027-01-10 07:47:51.104159+00', '2999-01-01 00:00:00+00');


--
-- Data for Name: local_folders; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.local_folders VALUES
	('01a2fe90-a40f-72fe-820b-07bf7b50f559', '01a2fe91-5d1e-7666-a751-6766e6ff8f77');


--
-- Data for Name: marks; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.marks VALUES
	('01a2fe90-deee-76b0-97b1-96a5a3f43dec', '127.0.0.1:11006', 'emptied:6dbd10d6f237b46deedb36d54125a3c36fdeaa9f', '{"node": "127.0.0.1:11006", "what": {"keys": 1, "mark": "emptied", "offset": 53, "run_id": "6dbd10d6f237b46deedb36d54125a3c36fdeaa9f", "held_back": true}}', NULL, '2027-01-10 07:47:20.305453+00'),
	('01a2fe90-ee63-779c-990c-cdd0c65f94a8', '127.0.0.1:11009', 'deposed:127.0.0.1:11008:', '{"node": "127.0.0.1:11009", "what": {"mark": "deposed", "shard": "95457cd4-6447-5a94-9aae-dd850a0f2551", "forced": true, "offset": 3534, "replid": "0c5482294f00d7a8b4936822c23a85da6c6a9ae1", "run_id": "", "successor": "127.0.0.1:11008", "last_seen_at": "2027-01-10T07:47:23.184657415Z", "successor_keys": 0, "successor_run_id": "3a8ed42de4647156440c568dbeb2e3ab7424318b"}}', '01a2fe90-fd54-738f-8947-4c7446ca1f13', '2027-01-10 07:47:24.825265+00'),
	('01a2fe91-8277-7181-979a-4fb18b44eca0', '127.0.0.1:11028', 'restored', '{"node": "127.0.0.1:11028", "what": {"mark": "restored", "asked_at": "2027-01-10T07:48:02.919065381Z"}}', '01a2fe91-92f6-7362-9d00-a8eb7956b55b', '2027-01-10 07:48:03.214918+00'),
	('01a2fe91-94f7-731b-8cd5-9a11915331df', '127.0.0.1:11029', 'keys_taken', '{"node": "127.0.0.1:11029", "what": {"mark": "keys_taken", "users": {"default": ["~*"]}, "replid": "50283e102b0ddb57c31687aea8e9f264ced180dc"}}', '01a2fe91-95d8-71c2-ab48-2b041a017fbf', '2027-01-10 07:48:03.767296+00'),
	('01a2fe91-94f7-731b-8cd5-9a11915331df', '127.0.0.1:11029', 'clients_out:63d441838da14e13bd192d848d06d5920ee5be07', '{"node": "127.0.0.1:11029", "what": {"mark": "clients_out", "run_id": "63d441838da14e13bd192d848d06d5920ee5be07"}}', '01a2fe91-95d8-71c2-ab48-2b041a017fbf', '2027-01-10 07:48:03.772514+00'),
	('01a2fe91-94f7-731b-8cd5-9a11915331df', '127.0.0.1:11029', 'copy:1799567283665551', '{"node": "127.0.0.1:11029", "what": {"mark": "copy", "source": {"topology": "ledger"}, "asked_at": "2027-01-10T07:48:03.665551886Z", "copies_functions": true}}', '01a2fe91-95d8-71c2-ab48-2b041a017fbf', '2027-01-10 07:48:03.815254+00'),
	('01a2fe91-a149-76c3-9473-48cbaf15939a', '127.0.0.1:11030', 'user:app', '{"node": "127.0.0.1:11030", "what": {"mark": "user", "user": "app"}}', '01a2fe91-a377-76dc-8ed9-adc7417499ed', '2027-01-10 07:48:07.415417+00'),
	('01a2fe91-a149-76c3-9473-48cbaf15939a', '127.0.0.1:11031', 'user:app', '{"node": "127.0.0.1:11031", "what": {"mark": "user", "user": "app"}}', '01a2fe91-a377-76dc-8ed9-adc7417499ed', '2027-01-10 07:48:07.534223+00'),
	('01a2fe91-2c5d-7386-9f5b-152b00013349', '127.0.0.1:11017', 'hold:78819cf9-4cd0-5f4e-a940-36ad1c1b7996:1799567293447', '{"node": "127.0.0.1:11017", "what": {"mark": "hold", "shard": "78819cf9-4cd0-5f4e-a940-36ad1c1b7996", "until": "2027-01-10T07:48:13.447889153Z", "elected": false}}', '01a2fe91-a797-75ca-a52e-73b378142304', '2027-01-10 07:48:08.457537+00'),
	('01a2fe91-2c5d-7386-9f5b-152b00013349', '127.0.0.1:11014', 'identity:8da0a39897e59ba8f3c840932302695bbb9709db', '{"node": "127.0.0.1:11014", "what": {"id": "8da0a39897e59ba8f3c840932302695bbb9709db", "mark": "identity"}}', '01a2fe91-aa36-766c-98db-eb2ddb7303d1', '2027-01-10 07:48:08.985885+00'),
	('01a2fe91-6404-72f6-a638-9964cd551ab6', '127.0.0.1:11023', 'setting:replica-priority', '{"node": "127.0.0.1:11023", "what": {"mark": "setting", "name": "replica-priority", "original": "100"}}', '01a2fe91-ad1b-77c4-90c3-a57472500e54', '2027-01-10 07:48:09.715089+00'),
	('01a2fe91-6404-72f6-a638-9964cd551ab6', '127.0.0.1:11023', 'unwritten', '{"node": "127.0.0.1:11023", "what": {"mark": "unwritten"}}', '01a2fe91-ad1b-77c4-90c3-a57472500e54', '2027-01-10 07:48:09.715089+00'),
	('01a2fe91-6404-72f6-a638-9964cd551ab6', '127.0.0.1:11022', 'deposed:127.0.0.1:11023:4a73282db8a3cdebd98b00f2a4d355cee1293c58', '{"node": "127.0.0.1:11022", "what": {"mark": "deposed", "shard": "226e15a7-cbe7-57bd-92e3-51835eece035", "forced": false, "offset": 3181, "replid": "063d23d1e320c5105d1ecdf36a3e83c545275c95", "run_id": "4a73282db8a3cdebd98b00f2a4d355cee1293c58", "last_keys": 0, "successor": "127.0.0.1:11023", "last_replid": "063d23d1e320c5105d1ecdf36a3e83c545275c95", "successor_keys": 0, "successor_run_id": "2058ca2e3b497dd1edd1211cf898dad5a93f0fc8"}}', '01a2fe91-ad1b-77c4-90c3-a57472500e54', '2027-01-10 07:48:09.754193+00'),
	('01a2fe91-6404-72f6-a638-9964cd551ab6', '127.0.0.1:11022', 'paused:1799567290245', '{"node": "127.0.0.1:11022", "what": {"mark": "paused", "until": "2027-01-10T07:48:10.245396922Z"}}', '01a2fe91-ad1b-77c4-90c3-a57472500e54', '2027-01-10 07:48:09.754193+00'),
	('01a2fe91-6404-72f6-a638-9964cd551ab6', '127.0.0.1:11022', 'unwritten', '{"node": "127.0.0.1:11022", "what": {"mark": "unwritten"}}', '01a2fe91-ad1b-77c4-90c3-a57472500e54', '2027-01-10 07:48:09.754193+00'),
	('01a2fe91-2c5d-7386-9f5b-152b00013349', '127.0.0.1:11016', 'open:f9f4d794872511b823f57cde8d5393d07b0ce8e2:69d653c65ac23a79e1857fa8de80f1d91b4792e3:14300-14399', '{"node": "127.0.0.1:11016", "what": {"to": "69d653c65ac23a79e1857fa8de80f1d91b4792e3", "from": "f9f4d794872511b823f57cde8d5393d07b0ce8e2", "mark": "open_slots", "slots": "14300-14399", "copied": true}}', '01a2fe91-b38b-757a-af84-410557c0410e', '2027-01-10 07:48:11.483579+00'),
	('01a2fe91-2c5d-7386-9f5b-152b00013349', '127.0.0.1:11015', 'open:f9f4d794872511b823f57cde8d5393d07b0ce8e2:69d653c65ac23a79e1857fa8de80f1d91b4792e3:14300-14399', '{"node": "127.0.0.1:11015", "what": {"to": "69d653c65ac23a79e1857fa8de80f1d91b4792e3", "from": "f9f4d794872511b823f57cde8d5393d07b0ce8e2", "mark": "open_slots", "slots": "14300-14399", "copied": true}}', '01a2fe91-b38b-757a-af84-410557c0410e', '2027-01-10 07:48:11.483579+00');


--
-- Data for Name: mutes; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.mutes VALUES
	('01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'unreachable_node', '{"node": "127.0.0.1:11009"}', '2999-01-01 00:00:00+00', 'its disk is being replaced', 'admin', '2027-01-10 07:47:35.685791+00', '01a2fe91-2842-71cd-9c40-f4ff14722e11', '[]');


--
-- Data for Name: nodes; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.nodes VALUES
	('01a2fe90-ee72-7752-a156-e13e3698e867', '127.0.0.1:11009', 'b', NULL, '{}', NULL, 'data', false, 'down', '{"code": "unreachable", "sight": "silent", "since": "2027-01-10T07:47:23.537267253Z", "run_id": "56b1d3fc1923e53704b7d3187ff577e07baf7d0f", "contact": {"ip": "127.0.0.1", "port": 11009, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "message": "connection refused", "reported_at": "2027-01-10T07:47:23.184657415Z"}', '2027-01-10 07:48:10.156533+00', '2027-01-10 07:47:20.815622+00', NULL),
	('01a2fe90-a538-723e-92d8-283670566d06', '127.0.0.1:11005', 'b', NULL, '{}', NULL, 'data', false, 'down', '{"code": "unreachable", "sight": "silent", "since": "2027-01-10T07:47:06.144252437Z", "run_id": "88ffb3078e0aa1e733dd8d6b3003e266ea2c36cf", "contact": {"ip": "127.0.0.1", "port": 11005, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "message": "connection refused", "reported_at": "2027-01-10T07:47:05.189747615Z"}', '2027-01-10 07:47:27.825436+00', '2027-01-10 07:47:02.06784+00', NULL),
	('01a2fe91-94ff-726a-a9c6-878791cf4ff7', '127.0.0.1:11029', 'a', NULL, '{}', NULL, 'data', false, 'up', '{"keys": 3, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1626968, "client_bytes": 102400, "uncounted_bytes": 0}, "run_id": "63d441838da14e13bd192d848d06d5920ee5be07", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11029, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"dir": "/recorded/11029", "save": "3600 1 300 100 60 10000", "aclfile": "", "databases": "16", "appendonly": "no", "dbfilename": "dump.rdb", "repl-timeout": "60", "appenddirname": "appendonlydir", "appendfilename": "appendonly.aof", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "cluster-config-file": "nodes.conf", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "5", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 7}, "clock_ms": 1799567284925, "commands": 485, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12681216, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:04.927463396Z", "persistence": {"aof_enabled": false, "last_save_at": 1799567283, "last_bgsave_ok": true}, "replication": {"offset": 0, "replid": "50283e102b0ddb57c31687aea8e9f264ced180dc", "link_up": false, "primary": null, "priority": null, "read_only": null, "past_offsets": [{"offset": 0, "uptime_seconds": 0}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 1, "cluster_enabled": false, "has_config_file": true, "connected_clients": 4, "has_replication_login": false, "replication_login_as_wanted": null}', '2027-01-10 07:48:04.944829+00', '2027-01-10 07:48:03.453668+00', NULL),
	('01a2fe90-a536-7502-9a1f-6ce8be5fd18e', '127.0.0.1:11004', 'a', NULL, '{}', NULL, 'data', false, 'down', '{"code": "unreachable", "sight": "silent", "since": "2027-01-10T07:47:19.816934188Z", "run_id": "ec5e0688ceb084f071b0802fd33ac9de99178d09", "contact": {"ip": "127.0.0.1", "port": 11004, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "message": "no answer within 1000 ms", "timed_out": true, "reported_at": "2027-01-10T07:47:11.852026722Z"}', '2027-01-10 07:47:27.825507+00', '2027-01-10 07:47:02.06784+00', '{"ca": null, "verify": "ca", "sentinels": null, "credential": null, "server_name": null}'),
	('01a2fe91-828e-71af-b765-df1949b5c4b1', '127.0.0.1:11028', 'a', NULL, '{}', NULL, 'data', false, 'up', '{"keys": 2, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1819416, "client_bytes": 44544, "uncounted_bytes": 0}, "run_id": "ac057afd320607d3d4dbeef11108df224de6d2de", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11028, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"dir": "/recorded/11028", "save": "3600 1 300 100 60 10000", "aclfile": "", "databases": "16", "appendonly": "no", "dbfilename": "dump.rdb", "repl-timeout": "60", "appenddirname": "appendonlydir", "appendfilename": "appendonly.aof", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "cluster-config-file": "nodes.conf", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 9}, "clock_ms": 1799567284347, "commands": 774, "full_syncs": 6, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12894208, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:04.349520596Z", "persistence": {"aof_enabled": false, "last_save_at": 1799567283, "last_bgsave_ok": true}, "replication": {"offset": 484, "replid": "609f51ad12334d3a6827a748d2db968493adb347", "link_up": false, "primary": null, "priority": null, "read_only": null, "past_offsets": [{"offset": 95, "uptime_seconds": 1}, {"offset": 484, "uptime_seconds": 6}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 6, "cluster_enabled": false, "has_config_file": true, "connected_clients": 2, "has_replication_login": false, "replication_login_as_wanted": null}', '2027-01-10 07:48:04.358096+00', '2027-01-10 07:47:58.718794+00', NULL),
	('01a2fe91-5307-7162-812d-dcbf6793d902', '127.0.0.1:11020', 'b', NULL, '{}', 'sessions', 'data', false, 'up', '{"keys": 1, "kind": "data", "role": "replica", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 67108864, "used_bytes": 1498432, "client_bytes": 33064, "uncounted_bytes": 0}, "run_id": "df1baea2214e358c18555cfa400349604a9e1942", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11020, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "aclfile": "", "databases": "16", "maxmemory": "67108864", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "2", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 15}, "clock_ms": 1799567289311, "commands": 1149, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12738560, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:09.314790223Z", "persistence": {"aof_enabled": false, "last_save_at": 1799567266, "last_bgsave_ok": true}, "replication": {"offset": 89, "replid": "2ec2132221e82d9eef213cfb7f09b037f62acbeb", "link_up": true, "primary": "127.0.0.1:11019", "priority": 100, "announced": true, "read_only": true, "last_io_seconds": 3, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": true, "uptime_seconds": 23, "cluster_enabled": false, "has_config_file": true, "connected_clients": 3, "has_replication_login": true, "replication_login_as_wanted": true}', '2027-01-10 07:48:09.335472+00', '2027-01-10 07:47:46.551079+00', NULL),
	('01a2fe90-ee71-74ea-b9c3-a1f3b072fdc5', '127.0.0.1:11008', 'a', NULL, '{}', NULL, 'data', false, 'up', '{"keys": 0, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1691664, "client_bytes": 27200, "uncounted_bytes": 0}, "run_id": "3a8ed42de4647156440c568dbeb2e3ab7424318b", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11008, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"dir": "/recorded/11008", "save": "3600 1 300 100 60 10000", "aclfile": "", "databases": "16", "appendonly": "no", "dbfilename": "dump.rdb", "repl-timeout": "60", "appenddirname": "appendonlydir", "appendfilename": "appendonly.aof", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "cluster-config-file": "nodes.conf", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 23, "READONLY": 1}, "clock_ms": 1799567290143, "commands": 4032, "full_syncs": 2, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12808192, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:10.148327244Z", "persistence": {"aof_enabled": false, "last_save_at": 1799567240, "last_bgsave_ok": true}, "replication": {"before": {"offset": 3535, "replid": "0c5482294f00d7a8b4936822c23a85da6c6a9ae1"}, "offset": 3590, "replid": "3b70ff896d378ac0208360c6d12e9cb24f2b5312", "link_up": false, "primary": null, "priority": null, "replicas": [{"state": "online", "offset": 3590, "address": "127.0.0.1:11010", "lag_seconds": 1}], "read_only": null, "past_offsets": [{"offset": 3534, "uptime_seconds": 4}, {"offset": 3548, "uptime_seconds": 10}, {"offset": 3562, "uptime_seconds": 21}, {"offset": 3576, "uptime_seconds": 31}, {"offset": 3590, "uptime_seconds": 41}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 1}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 50, "cluster_enabled": false, "has_config_file": true, "connected_clients": 2, "has_replication_login": false, "replication_login_as_wanted": null}', '2027-01-10 07:48:10.156574+00', '2027-01-10 07:47:20.815622+00', NULL),
	('01a2fe90-ee73-717b-acf8-73ddad023dd5', '127.0.0.1:11010', 'c', NULL, '{}', NULL, 'data', false, 'up', '{"keys": 0, "kind": "data", "role": "replica", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1499856, "client_bytes": 31264, "uncounted_bytes": 0}, "run_id": "8eeab5765cbda417ec98ef28a4dacf6e91953008", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11010, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"dir": "/recorded/11010", "save": "3600 1 300 100 60 10000", "aclfile": "", "databases": "16", "appendonly": "no", "dbfilename": "dump.rdb", "repl-timeout": "60", "appenddirname": "appendonlydir", "appendfilename": "appendonly.aof", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "cluster-config-file": "nodes.conf", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 17}, "clock_ms": 1799567290144, "commands": 3958, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12955648, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:10.146902145Z", "persistence": {"aof_enabled": false, "last_save_at": 1799567240, "last_bgsave_ok": true}, "replication": {"before": {"offset": 3535, "replid": "0c5482294f00d7a8b4936822c23a85da6c6a9ae1"}, "offset": 3590, "replid": "3b70ff896d378ac0208360c6d12e9cb24f2b5312", "link_up": true, "primary": "127.0.0.1:11008", "priority": 100, "announced": true, "read_only": true, "last_io_seconds": 9, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 50, "cluster_enabled": false, "has_config_file": true, "connected_clients": 2, "has_replication_login": false, "replication_login_as_wanted": null}', '2027-01-10 07:48:10.156691+00', '2027-01-10 07:47:20.815622+00', NULL),
	('01a2fe91-3887-7024-b035-fe4c8c54c776', '127.0.0.1:11017', 'a', NULL, '{}', NULL, 'data', false, 'up', '{"keys": 6, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 2314048, "client_bytes": 51712, "uncounted_bytes": 0}, "run_id": "bc024e0575e086fcb07da28728ff3b3c1a1fc0fb", "cluster": {"open": [], "my_id": "63816bdd064679d47a4c3ab6f70533ee0e267687", "peers": {"63816bdd064679d47a4c3ab6f70533ee0e267687": {"role": "primary", "epoch": 5, "slots": "0-4095", "failed": false, "linked": true, "address": "127.0.0.1:11017", "primary": null, "suspect": false, "bus_port": 21017, "handshake": false}, "69d653c65ac23a79e1857fa8de80f1d91b4792e3": {"role": "primary", "epoch": 2, "slots": "5461-9556", "failed": false, "linked": true, "address": "127.0.0.1:11015", "primary": null, "suspect": false, "bus_port": 21015, "handshake": false}, "7aa0bc312bf4dd0f4210d1e178998fdb8159350c": {"role": "primary", "epoch": 4, "slots": "4096-5460,9557-10921,15018-16383", "failed": false, "linked": true, "address": "127.0.0.1:11018", "primary": null, "suspect": false, "bus_port": 21018, "handshake": false}, "f9f4d794872511b823f57cde8d5393d07b0ce8e2": {"role": "primary", "epoch": 3, "slots": "10922-15017", "failed": false, "linked": true, "address": "127.0.0.1:11016", "primary": null, "suspect": false, "bus_port": 21016, "handshake": false}}, "health": {"63816bdd064679d47a4c3ab6f70533ee0e267687": "online", "69d653c65ac23a79e1857fa8de80f1d91b4792e3": "online", "7aa0bc312bf4dd0f4210d1e178998fdb8159350c": "online", "f9f4d794872511b823f57cde8d5393d07b0ce8e2": "online"}, "my_epoch": 5, "state_ok": true, "current_epoch": 5}, "contact": {"ip": "127.0.0.1", "port": 11017, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "aclfile": "", "databases": "16", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "1000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 5, "MOVED": 6}, "clock_ms": 1799567291380, "commands": 4065, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 13721600, "cluster_connections": 6, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:11.392434913Z", "persistence": {"aof_enabled": false, "last_save_at": 1799567256, "last_bgsave_ok": true}, "replication": {"before": {"offset": 43, "replid": "c85a610c5ea52d312c65c2cb245b0dbbaa969ea8"}, "offset": 42, "replid": "758f735041ffd013813f6030b86f8c31bf7553d0", "link_up": false, "primary": null, "priority": null, "read_only": null, "past_offsets": [{"offset": 42, "uptime_seconds": 32}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 35, "cluster_enabled": true, "has_config_file": true, "connected_clients": 2, "has_replication_login": false, "replication_login_as_wanted": null}', '2027-01-10 07:48:11.406988+00', '2027-01-10 07:47:39.751005+00', NULL),
	('01a2fe91-ab9a-7504-b525-ec143a613660', '127.0.0.1:11021', 'c', NULL, '{}', 'sessions', 'data', false, 'up', '{"keys": 0, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1336888, "client_bytes": 24320, "uncounted_bytes": 0}, "run_id": "cfc9f71ee55410cb84b360633ecdb68ecd2bf18e", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11021, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "aclfile": "", "databases": "16", "maxmemory": "0", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "2", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 8}, "clock_ms": 1799567289319, "commands": 107, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12607488, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:09.321622818Z", "persistence": {"aof_enabled": false, "last_save_at": 1799567266, "last_bgsave_ok": true}, "replication": {"offset": 0, "replid": "c1f160e115d4ee8d79700dc54065ef2da3755e25", "link_up": false, "primary": null, "priority": null, "read_only": null, "past_offsets": [{"offset": 0, "uptime_seconds": 23}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": true, "uptime_seconds": 23, "cluster_enabled": false, "has_config_file": true, "connected_clients": 2, "has_replication_login": true, "replication_login_as_wanted": true}', '2027-01-10 07:48:09.335577+00', '2027-01-10 07:48:09.232592+00', NULL),
	('01a2fe91-3e2c-7772-86fd-91b880e648c2', '127.0.0.1:11018', 'b', NULL, '{}', NULL, 'data', false, 'up', '{"keys": 9, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 2286496, "client_bytes": 44544, "uncounted_bytes": 0}, "run_id": "b1808ec758e9ba51f7a3c5c90d7ebd14c10e62d7", "cluster": {"open": [], "my_id": "7aa0bc312bf4dd0f4210d1e178998fdb8159350c", "peers": {"63816bdd064679d47a4c3ab6f70533ee0e267687": {"role": "primary", "epoch": 5, "slots": "0-4095", "failed": false, "linked": true, "address": "127.0.0.1:11017", "primary": null, "suspect": false, "bus_port": 21017, "handshake": false}, "69d653c65ac23a79e1857fa8de80f1d91b4792e3": {"role": "primary", "epoch": 2, "slots": "5461-9556", "failed": false, "linked": true, "address": "127.0.0.1:11015", "primary": null, "suspect": false, "bus_port": 21015, "handshake": false}, "7aa0bc312bf4dd0f4210d1e178998fdb8159350c": {"role": "primary", "epoch": 4, "slots": "4096-5460,9557-10921,15018-16383", "failed": false, "linked": true, "address": "127.0.0.1:11018", "primary": null, "suspect": false, "bus_port": 21018, "handshake": false}, "f9f4d794872511b823f57cde8d5393d07b0ce8e2": {"role": "primary", "epoch": 3, "slots": "10922-15017", "failed": false, "linked": true, "address": "127.0.0.1:11016", "primary": null, "suspect": false, "bus_port": 21016, "handshake": false}}, "health": {"63816bdd064679d47a4c3ab6f70533ee0e267687": "online", "69d653c65ac23a79e1857fa8de80f1d91b4792e3": "online", "7aa0bc312bf4dd0f4210d1e178998fdb8159350c": "online", "f9f4d794872511b823f57cde8d5393d07b0ce8e2": "online"}, "my_epoch": 4, "state_ok": true, "current_epoch": 5}, "contact": {"ip": "127.0.0.1", "port": 11018, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "aclfile": "", "databases": "16", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "1000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 5}, "clock_ms": 1799567291384, "commands": 39973, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 13602816, "cluster_connections": 6, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:11.398027917Z", "persistence": {"aof_enabled": false, "last_save_at": 1799567256, "last_bgsave_ok": true}, "replication": {"offset": 0, "replid": "493a2203069d22f2b963fc0714ae490f0aed6e68", "link_up": false, "primary": null, "priority": null, "read_only": null, "past_offsets": [{"offset": 0, "uptime_seconds": 5}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 35, "cluster_enabled": true, "has_config_file": true, "connected_clients": 2, "has_replication_login": false, "replication_login_as_wanted": null}', '2027-01-10 07:48:11.407296+00', '2027-01-10 07:47:41.201454+00', NULL),
	('01a2fe91-6459-763c-b5b4-c966f4200b0d', '127.0.0.1:11022', 'a', NULL, '{}', NULL, 'data', false, 'up', '{"keys": 0, "kind": "data", "role": "replica", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1721616, "client_bytes": 118584, "uncounted_bytes": 0}, "run_id": "4a73282db8a3cdebd98b00f2a4d355cee1293c58", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11022, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "aclfile": "", "databases": "16", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "maxmemory-samples": "7", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "5", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 9}, "clock_ms": 1799567290946, "commands": 2223, "full_syncs": 1, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12886016, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:10.954441661Z", "persistence": {"aof_enabled": false, "last_save_at": 1799567270, "last_bgsave_ok": true}, "replication": {"before": {"offset": 3182, "replid": "063d23d1e320c5105d1ecdf36a3e83c545275c95"}, "offset": 3597, "replid": "4e5ccebcb2ccaf5b4da17b570df51d6af0839d1e", "link_up": true, "primary": "127.0.0.1:11023", "priority": 100, "announced": true, "read_only": true, "last_io_seconds": 0, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 20, "cluster_enabled": false, "has_config_file": true, "connected_clients": 6, "has_replication_login": false, "replication_login_as_wanted": null}', '2027-01-10 07:48:10.965574+00', '2027-01-10 07:47:50.989422+00', NULL),
	('01a2fe90-f04b-77f3-998b-56f7d5c7e3b8', '127.0.0.1:11011', 'a', NULL, '{}', NULL, 'data', false, 'down', '{"code": "unreachable", "sight": "silent", "since": "2027-01-10T07:47:24.351035894Z", "run_id": "5f353e5d73fd3a8a3d92f5bc99717a4b9eb0f87e", "contact": {"ip": "127.0.0.1", "port": 11011, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "message": "connection refused", "reported_at": "2027-01-10T07:47:23.516252038Z"}', '2027-01-10 07:48:06.488551+00', '2027-01-10 07:47:21.284176+00', NULL),
	('01a2fe91-a087-776a-af7d-de49faa27a8e', '127.0.0.1:11031', 'b', NULL, '{"pool": "shared"}', 'tenant-default-ce808e49', 'data', false, 'up', '{"keys": 0, "kind": "data", "role": "replica", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 67108864, "used_bytes": 1531760, "client_bytes": 55560, "uncounted_bytes": 8}, "run_id": "faf28fb1516c2d8223daced8a416d1081f67edc2", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11031, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"dir": "/recorded/11031", "save": "3600 1 300 100 60 10000", "aclfile": "", "databases": "16", "maxmemory": "67108864", "appendonly": "yes", "dbfilename": "dump.rdb", "repl-timeout": "60", "appenddirname": "appendonlydir", "appendfilename": "appendonly.aof", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "repl-backlog-size": "2097152", "replica-read-only": "yes", "cluster-config-file": "nodes.conf", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 15}, "clock_ms": 1799567289852, "commands": 838, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 2097152, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12861440, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:09.853499632Z", "persistence": {"aof_enabled": true, "last_save_at": 1799567286, "last_bgsave_ok": true}, "replication": {"offset": 0, "replid": "084424ca03bdc3783108861a54937203a93ff28c", "link_up": true, "primary": "127.0.0.1:11030", "priority": 100, "announced": true, "read_only": true, "last_io_seconds": 3, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": true, "uptime_seconds": 3, "cluster_enabled": false, "has_config_file": true, "connected_clients": 3, "has_replication_login": true, "replication_login_as_wanted": true}', '2027-01-10 07:48:09.869655+00', '2027-01-10 07:48:06.407542+00', NULL),
	('01a2fe91-a074-74e3-b11a-edd9eda569df', '127.0.0.1:11030', 'a', NULL, '{"pool": "shared"}', 'tenant-default-ce808e49', 'data', false, 'up', '{"keys": 0, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 67108864, "used_bytes": 1600304, "client_bytes": 76088, "uncounted_bytes": 8}, "run_id": "ac58c18188a57dcc6c726c83591f8dfe27f82cbb", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11030, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"dir": "/recorded/11030", "save": "3600 1 300 100 60 10000", "aclfile": "", "databases": "16", "maxmemory": "67108864", "appendonly": "yes", "dbfilename": "dump.rdb", "repl-timeout": "60", "appenddirname": "appendonlydir", "appendfilename": "appendonly.aof", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "repl-backlog-size": "2097152", "replica-read-only": "yes", "cluster-config-file": "nodes.conf", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 14, "NOAUTH": 1}, "clock_ms": 1799567289857, "commands": 798, "full_syncs": 1, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 2097152, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 13037568, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:09.861498822Z", "persistence": {"aof_enabled": true, "last_save_at": 1799567286, "last_bgsave_ok": true}, "replication": {"offset": 0, "replid": "084424ca03bdc3783108861a54937203a93ff28c", "link_up": false, "primary": null, "priority": null, "replicas": [{"state": "online", "offset": 0, "address": "127.0.0.1:11031", "lag_seconds": 0}], "read_only": null, "past_offsets": [{"offset": 0, "uptime_seconds": 0}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 1}, "bus_reachable": null, "requires_login": true, "uptime_seconds": 3, "cluster_enabled": false, "has_config_file": true, "connected_clients": 3, "has_replication_login": true, "replication_login_as_wanted": true}', '2027-01-10 07:48:09.869939+00', '2027-01-10 07:48:06.388602+00', NULL),
	('01a2fe90-defb-7647-9a14-84ed2baac0bb', '127.0.0.1:11006', 'a', NULL, '{}', NULL, 'data', false, 'up', '{"keys": 0, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1372992, "client_bytes": 24072, "uncounted_bytes": 0}, "run_id": "6dbd10d6f237b46deedb36d54125a3c36fdeaa9f", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11006, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"dir": "/recorded/11006", "save": "", "aclfile": "", "databases": "16", "appendonly": "no", "dbfilename": "dump.rdb", "repl-timeout": "60", "appenddirname": "appendonlydir", "appendfilename": "appendonly.aof", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "cluster-config-file": "nodes.conf", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "5", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 14}, "clock_ms": 1799567286438, "commands": 2369, "full_syncs": 1, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12668928, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:06.440039335Z", "persistence": {"aof_enabled": false, "last_save_at": 1799567239, "last_bgsave_ok": true}, "replication": {"offset": 0, "replid": "d844a9ca0cb55521718f8e683ec779ad3d0e6946", "link_up": false, "primary": null, "priority": null, "read_only": null, "past_offsets": [{"offset": 0, "uptime_seconds": 1}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 47, "cluster_enabled": false, "has_config_file": true, "connected_clients": 2, "has_replication_login": false, "replication_login_as_wanted": null}', '2027-01-10 07:48:06.455837+00', '2027-01-10 07:47:16.857988+00', NULL),
	('01a2fe91-6465-7165-8244-653d042c3622', '127.0.0.1:11026', 'c', NULL, '{}', NULL, 'sentinel', false, 'up', '{"keys": 0, "kind": "sentinel", "role": "sentinel", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 0, "uncounted_bytes": 0}, "run_id": "f316ed6d4f047057bab30cc82bf78aa6c33189ff", "cluster": null, "loading": false, "version": "7.0.15", "sentinel": {"tilt": false, "my_id": "a77ab078517aa15769a5d8a016fe0b760815f407", "watches": {"queue": {"epoch": 1, "flags": ["disconnected", "master"], "quorum": 2, "run_id": "", "primary": "127.0.0.1:11023", "failover": null, "replicas": [{"flags": ["disconnected", "slave"], "age_ms": 0, "offset": 0, "run_id": "", "address": "127.0.0.1:11022", "link_up": false, "priority": 100}], "no_quorum": null, "sentinels": {"2b8f5d06a32768c003420c0414479e2737780c0d": {"down": false, "quiet": false, "address": "127.0.0.1:11024"}, "d31ff91e644e79536c62d525dae47ce265ec76a6": {"down": false, "quiet": false, "address": "127.0.0.1:11025"}}, "down_after_ms": 1000, "parallel_syncs": 1, "failover_timeout_ms": 180000}}}, "settings": {}, "functions": false, "statistics": {"errors": {}, "clock_ms": 1799567290953, "commands": 638, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": null, "evicted_keys": 0, "backlog_bytes": 0, "good_replicas": null, "machine_bytes": 0, "resident_bytes": 0, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:10.953495459Z", "persistence": {"aof_enabled": false, "last_save_at": 0, "last_bgsave_ok": false}, "replication": {"offset": 0, "replid": "", "link_up": false, "primary": null, "priority": null, "read_only": null, "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 20, "cluster_enabled": false, "has_config_file": true, "connected_clients": 6, "has_replication_login": false, "replication_login_as_wanted": null}', '2027-01-10 07:48:10.965628+00', '2027-01-10 07:47:50.989422+00', NULL),
	('01a2fe90-f04f-730b-9d47-22c04a552db3', '127.0.0.1:11012', 'b', NULL, '{}', NULL, 'data', false, 'up', '{"keys": 0, "kind": "data", "role": "replica", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1423240, "client_bytes": 33040, "uncounted_bytes": 0}, "run_id": "971a6d1d8085344e5a58f23e9c2acdb579beab4a", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11012, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"dir": "/recorded/11012", "save": "3600 1 300 100 60 10000", "aclfile": "", "databases": "16", "appendonly": "no", "dbfilename": "dump.rdb", "repl-timeout": "60", "appenddirname": "appendonlydir", "appendfilename": "appendonly.aof", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "cluster-config-file": "nodes.conf", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 15}, "clock_ms": 1799567286469, "commands": 19475, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12664832, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:06.474251703Z", "persistence": {"aof_enabled": false, "last_save_at": 1799567240, "last_bgsave_ok": true}, "replication": {"offset": 0, "replid": "e6581f7860e3a7730e2e2078452ea00bc18f978b", "link_up": false, "primary": "127.0.0.1:11011", "priority": 100, "announced": true, "read_only": true, "last_io_seconds": null, "sync_in_progress": false, "link_down_seconds": 43, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 46, "cluster_enabled": false, "has_config_file": true, "connected_clients": 2, "has_replication_login": false, "replication_login_as_wanted": null}', '2027-01-10 07:48:06.488607+00', '2027-01-10 07:47:21.284176+00', NULL),
	('01a2fe91-6463-7662-ac6a-093ccc36b490', '127.0.0.1:11025', 'b', NULL, '{}', NULL, 'sentinel', false, 'up', '{"keys": 0, "kind": "sentinel", "role": "sentinel", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 0, "uncounted_bytes": 0}, "run_id": "c86840ccf7853d40047a9805679fe33cbb086549", "cluster": null, "loading": false, "version": "7.0.15", "sentinel": {"tilt": false, "my_id": "d31ff91e644e79536c62d525dae47ce265ec76a6", "watches": {"queue": {"epoch": 1, "flags": ["disconnected", "master"], "quorum": 2, "run_id": "", "primary": "127.0.0.1:11023", "failover": null, "replicas": [{"flags": ["disconnected", "slave"], "age_ms": 0, "offset": 0, "run_id": "", "address": "127.0.0.1:11022", "link_up": false, "priority": 100}], "no_quorum": null, "sentinels": {"2b8f5d06a32768c003420c0414479e2737780c0d": {"down": false, "quiet": false, "address": "127.0.0.1:11024"}, "a77ab078517aa15769a5d8a016fe0b760815f407": {"down": false, "quiet": false, "address": "127.0.0.1:11026"}}, "down_after_ms": 1000, "parallel_syncs": 1, "failover_timeout_ms": 180000}}}, "settings": {}, "functions": false, "statistics": {"errors": {}, "clock_ms": 1799567290951, "commands": 633, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": null, "evicted_keys": 0, "backlog_bytes": 0, "good_replicas": null, "machine_bytes": 0, "resident_bytes": 0, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:10.952360694Z", "persistence": {"aof_enabled": false, "last_save_at": 0, "last_bgsave_ok": false}, "replication": {"offset": 0, "replid": "", "link_up": false, "primary": null, "priority": null, "read_only": null, "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 20, "cluster_enabled": false, "has_config_file": true, "connected_clients": 5, "has_replication_login": false, "replication_login_as_wanted": null}', '2027-01-10 07:48:10.965671+00', '2027-01-10 07:47:50.989422+00', NULL),
	('01a2fe91-2c81-762a-a04f-9c3e13532b20', '127.0.0.1:11014', 'a', NULL, '{}', NULL, 'data', false, 'up', '{"keys": 0, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 2597552, "client_bytes": 59904, "uncounted_bytes": 0}, "run_id": "d5d81d071337956def9f1fdbb1c572c486d8ab94", "cluster": {"open": [], "my_id": "0079192b263ec3a9cb47cfdc4a0f3d40cff11906", "peers": {"0079192b263ec3a9cb47cfdc4a0f3d40cff11906": {"role": "primary", "epoch": 0, "slots": "", "failed": false, "linked": true, "address": "127.0.0.1:11014", "primary": null, "suspect": false, "bus_port": 21014, "handshake": false}}, "health": {"0079192b263ec3a9cb47cfdc4a0f3d40cff11906": "online"}, "my_epoch": 0, "state_ok": false, "current_epoch": 0}, "contact": {"ip": "127.0.0.1", "port": 11014, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "aclfile": "", "databases": "16", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "1000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 4, "MOVED": 24}, "clock_ms": 1799567291378, "commands": 26927, "full_syncs": 1, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 14356480, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:11.379589518Z", "persistence": {"aof_enabled": false, "last_save_at": 1799567289, "last_bgsave_ok": true}, "replication": {"before": {"offset": 43, "replid": "758f735041ffd013813f6030b86f8c31bf7553d0"}, "offset": 94, "replid": "e213b71f4b8690a0265bd1d98bc73be3e34f4ffa", "link_up": false, "primary": null, "priority": null, "read_only": null, "past_offsets": [{"offset": 94, "uptime_seconds": 33}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 35, "cluster_enabled": true, "has_config_file": true, "connected_clients": 2, "has_replication_login": false, "replication_login_as_wanted": null}', '2027-01-10 07:48:11.407422+00', '2027-01-10 07:47:36.703138+00', NULL),
	('01a2fe91-2c82-7288-94e1-ed05372c0f33', '127.0.0.1:11015', 'b', NULL, '{}', NULL, 'data', false, 'up', '{"keys": 6, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 2705992, "client_bytes": 97536, "uncounted_bytes": 0}, "run_id": "92cd4479773f0ab156a6b00738a364552e1ce6be", "cluster": {"open": [], "my_id": "69d653c65ac23a79e1857fa8de80f1d91b4792e3", "peers": {"63816bdd064679d47a4c3ab6f70533ee0e267687": {"role": "primary", "epoch": 5, "slots": "0-4095", "failed": false, "linked": true, "address": "127.0.0.1:11017", "primary": null, "suspect": false, "bus_port": 21017, "handshake": false}, "69d653c65ac23a79e1857fa8de80f1d91b4792e3": {"role": "primary", "epoch": 2, "slots": "5461-9556", "failed": false, "linked": true, "address": "127.0.0.1:11015", "primary": null, "suspect": false, "bus_port": 21015, "handshake": false}, "7aa0bc312bf4dd0f4210d1e178998fdb8159350c": {"role": "primary", "epoch": 4, "slots": "4096-5460,9557-10921,15018-16383", "failed": false, "linked": true, "address": "127.0.0.1:11018", "primary": null, "suspect": false, "bus_port": 21018, "handshake": false}, "f9f4d794872511b823f57cde8d5393d07b0ce8e2": {"role": "primary", "epoch": 3, "slots": "10922-15017", "failed": false, "linked": true, "address": "127.0.0.1:11016", "primary": null, "suspect": false, "bus_port": 21016, "handshake": false}}, "health": {"63816bdd064679d47a4c3ab6f70533ee0e267687": "online", "69d653c65ac23a79e1857fa8de80f1d91b4792e3": "online", "7aa0bc312bf4dd0f4210d1e178998fdb8159350c": "online", "f9f4d794872511b823f57cde8d5393d07b0ce8e2": "online"}, "my_epoch": 2, "state_ok": true, "current_epoch": 5}, "contact": {"ip": "127.0.0.1", "port": 11015, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "aclfile": "", "databases": "16", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "1000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 4}, "clock_ms": 1799567291379, "commands": 25400, "full_syncs": 1, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 13692928, "cluster_connections": 6, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:11.389807533Z", "persistence": {"aof_enabled": false, "last_save_at": 1799567256, "last_bgsave_ok": true}, "replication": {"offset": 140, "replid": "2c73ef92227d0eca6e84c37554de3800d755932c", "link_up": false, "primary": null, "priority": null, "read_only": null, "past_offsets": [{"offset": 140, "uptime_seconds": 8}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 35, "cluster_enabled": true, "has_config_file": true, "connected_clients": 3, "has_replication_login": false, "replication_login_as_wanted": null}', '2027-01-10 07:48:11.407513+00', '2027-01-10 07:47:36.703138+00', NULL),
	('01a2fe91-52fe-7753-ac02-2f7552570374', '127.0.0.1:11019', 'a', NULL, '{}', 'sessions', 'data', false, 'up', '{"keys": 1, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 67108864, "used_bytes": 1619776, "client_bytes": 33096, "uncounted_bytes": 0}, "run_id": "5b4389236889267618de5726cc6a72838f9f2649", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11019, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "aclfile": "", "databases": "16", "maxmemory": "67108864", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "2", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 15, "NOAUTH": 1}, "clock_ms": 1799567289312, "commands": 1177, "full_syncs": 1, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12713984, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:09.313397645Z", "persistence": {"aof_enabled": false, "last_save_at": 1799567266, "last_bgsave_ok": true}, "replication": {"offset": 89, "replid": "2ec2132221e82d9eef213cfb7f09b037f62acbeb", "link_up": false, "primary": null, "priority": null, "replicas": [{"state": "online", "offset": 89, "address": "127.0.0.1:11020", "lag_seconds": 1}], "read_only": null, "past_offsets": [{"offset": 0, "uptime_seconds": 0}, {"offset": 61, "uptime_seconds": 5}, {"offset": 75, "uptime_seconds": 10}, {"offset": 89, "uptime_seconds": 21}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 1}, "bus_reachable": null, "requires_login": true, "uptime_seconds": 23, "cluster_enabled": false, "has_config_file": true, "connected_clients": 3, "has_replication_login": true, "replication_login_as_wanted": true}', '2027-01-10 07:48:09.335651+00', '2027-01-10 07:47:46.551079+00', NULL),
	('01a2fe91-645c-7466-a728-0e89a58cc75c', '127.0.0.1:11023', 'b', NULL, '{}', NULL, 'data', false, 'up', '{"keys": 0, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1739648, "client_bytes": 108600, "uncounted_bytes": 0}, "run_id": "2058ca2e3b497dd1edd1211cf898dad5a93f0fc8", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11023, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "aclfile": "", "databases": "16", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "maxmemory-samples": "7", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "5", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 23}, "clock_ms": 1799567290945, "commands": 2254, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12890112, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:10.947847522Z", "persistence": {"aof_enabled": false, "last_save_at": 1799567270, "last_bgsave_ok": true}, "replication": {"before": {"offset": 3182, "replid": "063d23d1e320c5105d1ecdf36a3e83c545275c95"}, "offset": 3597, "replid": "4e5ccebcb2ccaf5b4da17b570df51d6af0839d1e", "link_up": false, "primary": null, "priority": null, "replicas": [{"state": "online", "offset": 0, "address": "127.0.0.1:11022", "lag_seconds": 0}], "read_only": null, "past_offsets": [{"offset": 3181, "uptime_seconds": 20}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 1}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 20, "cluster_enabled": false, "has_config_file": true, "connected_clients": 4, "has_replication_login": false, "replication_login_as_wanted": null}', '2027-01-10 07:48:10.965346+00', '2027-01-10 07:47:50.989422+00', NULL),
	('01a2fe91-645d-7324-a56d-86252d39f127', '127.0.0.1:11024', 'a', NULL, '{}', NULL, 'sentinel', false, 'up', '{"keys": 0, "kind": "sentinel", "role": "sentinel", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 0, "uncounted_bytes": 0}, "run_id": "dd406d89b74c557c66fdf14bd95358b3f46cc4cc", "cluster": null, "loading": false, "version": "7.0.15", "sentinel": {"tilt": false, "my_id": "2b8f5d06a32768c003420c0414479e2737780c0d", "watches": {"queue": {"epoch": 1, "flags": ["master"], "quorum": 2, "run_id": "", "primary": "127.0.0.1:11023", "failover": null, "replicas": [{"flags": ["slave"], "age_ms": 1, "offset": 3597, "run_id": "4a73282db8a3cdebd98b00f2a4d355cee1293c58", "address": "127.0.0.1:11022", "link_up": true, "priority": 100}], "no_quorum": null, "sentinels": {"a77ab078517aa15769a5d8a016fe0b760815f407": {"down": false, "quiet": false, "address": "127.0.0.1:11026"}, "d31ff91e644e79536c62d525dae47ce265ec76a6": {"down": false, "quiet": false, "address": "127.0.0.1:11025"}}, "down_after_ms": 1000, "parallel_syncs": 1, "failover_timeout_ms": 180000}}}, "settings": {}, "functions": false, "statistics": {"errors": {}, "clock_ms": 1799567290950, "commands": 672, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": null, "evicted_keys": 0, "backlog_bytes": 0, "good_replicas": null, "machine_bytes": 0, "resident_bytes": 0, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:10.951084013Z", "persistence": {"aof_enabled": false, "last_save_at": 0, "last_bgsave_ok": false}, "replication": {"offset": 0, "replid": "", "link_up": false, "primary": null, "priority": null, "read_only": null, "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 20, "cluster_enabled": false, "has_config_file": true, "connected_clients": 5, "has_replication_login": false, "replication_login_as_wanted": null}', '2027-01-10 07:48:10.965507+00', '2027-01-10 07:47:50.989422+00', NULL),
	('01a2fe91-2c87-73c4-9a81-5bb220a5e0e1', '127.0.0.1:11016', 'c', NULL, '{}', NULL, 'data', false, 'up', '{"keys": 9, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 2690840, "client_bytes": 82176, "uncounted_bytes": 0}, "run_id": "d2f97da91f3f22e9e91d6e874a93d90dc17a47e1", "cluster": {"open": [], "my_id": "f9f4d794872511b823f57cde8d5393d07b0ce8e2", "peers": {"63816bdd064679d47a4c3ab6f70533ee0e267687": {"role": "primary", "epoch": 5, "slots": "0-4095", "failed": false, "linked": true, "address": "127.0.0.1:11017", "primary": null, "suspect": false, "bus_port": 21017, "handshake": false}, "69d653c65ac23a79e1857fa8de80f1d91b4792e3": {"role": "primary", "epoch": 2, "slots": "5461-9556", "failed": false, "linked": true, "address": "127.0.0.1:11015", "primary": null, "suspect": false, "bus_port": 21015, "handshake": false}, "7aa0bc312bf4dd0f4210d1e178998fdb8159350c": {"role": "primary", "epoch": 4, "slots": "4096-5460,9557-10921,15018-16383", "failed": false, "linked": true, "address": "127.0.0.1:11018", "primary": null, "suspect": false, "bus_port": 21018, "handshake": false}, "f9f4d794872511b823f57cde8d5393d07b0ce8e2": {"role": "primary", "epoch": 3, "slots": "10922-15017", "failed": false, "linked": true, "address": "127.0.0.1:11016", "primary": null, "suspect": false, "bus_port": 21016, "handshake": false}}, "health": {"63816bdd064679d47a4c3ab6f70533ee0e267687": "online", "69d653c65ac23a79e1857fa8de80f1d91b4792e3": "online", "7aa0bc312bf4dd0f4210d1e178998fdb8159350c": "online", "f9f4d794872511b823f57cde8d5393d07b0ce8e2": "online"}, "my_epoch": 3, "state_ok": true, "current_epoch": 5}, "contact": {"ip": "127.0.0.1", "port": 11016, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "aclfile": "", "databases": "16", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "1000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 4}, "clock_ms": 1799567291381, "commands": 25418, "full_syncs": 1, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 13926400, "cluster_connections": 6, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:11.391276123Z", "persistence": {"aof_enabled": false, "last_save_at": 1799567256, "last_bgsave_ok": true}, "replication": {"offset": 173, "replid": "f91c86ef433c4cd6eef3ee1e8d7da2e21ced698a", "link_up": false, "primary": null, "priority": null, "read_only": null, "past_offsets": [{"offset": 173, "uptime_seconds": 7}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 35, "cluster_enabled": true, "has_config_file": true, "connected_clients": 3, "has_replication_login": false, "replication_login_as_wanted": null}', '2027-01-10 07:48:11.407623+00', '2027-01-10 07:47:36.703138+00', NULL),
	('01a2fe90-defd-73dd-a0f2-08afcb310476', '127.0.0.1:11007', 'b', NULL, '{}', NULL, 'data', false, 'up', '{"keys": 1, "kind": "data", "role": "replica", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1493408, "client_bytes": 33096, "uncounted_bytes": 0}, "run_id": "6ca629d4b0eb965dedfe89bdc57bb5471a21bd97", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11007, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"dir": "/recorded/11007", "save": "", "aclfile": "", "databases": "16", "appendonly": "no", "dbfilename": "dump.rdb", "repl-timeout": "60", "appenddirname": "appendonlydir", "appendfilename": "appendonly.aof", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "cluster-config-file": "nodes.conf", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "5", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 10}, "clock_ms": 1799567286442, "commands": 2961, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12656640, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:06.446402391Z", "persistence": {"aof_enabled": false, "last_save_at": 1799567236, "last_bgsave_ok": true}, "replication": {"offset": 53, "replid": "66f6af3e41e0a34ef916793c4d544e3c44f6157f", "link_up": false, "primary": "127.0.0.1:11007", "priority": 100, "announced": true, "read_only": true, "follows_itself": true, "last_io_seconds": null, "sync_in_progress": false, "link_down_seconds": 47, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 50, "cluster_enabled": false, "has_config_file": true, "connected_clients": 2, "has_replication_login": false, "replication_login_as_wanted": null}', '2027-01-10 07:48:06.455977+00', '2027-01-10 07:47:16.857988+00', NULL);


--
-- Data for Name: observations; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.observations VALUES
	('01a2fe90-deee-76b0-97b1-96a5a3f43dec', '2027-01-10 07:47:20.644698+00', '{"marks": [{"node": "127.0.0.1:11006", "what": {"keys": 1, "mark": "emptied", "offset": 53, "run_id": "6dbd10d6f237b46deedb36d54125a3c36fdeaa9f", "held_back": true}}], "nodes": {"127.0.0.1:11006": {"keys": 0, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1384136, "client_bytes": 59904, "uncounted_bytes": 0}, "run_id": "6dbd10d6f237b46deedb36d54125a3c36fdeaa9f", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11006, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "", "aclfile": "", "databases": "16", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "5", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 14}, "clock_ms": 1799567240622, "commands": 268, "full_syncs": 1, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12668928, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:47:20.624242241Z", "persistence": {"aof_enabled": false, "last_save_at": 1799567239, "last_bgsave_ok": true}, "replication": {"offset": 0, "replid": "d844a9ca0cb55521718f8e683ec779ad3d0e6946", "link_up": false, "primary": null, "priority": null, "read_only": null, "past_offsets": [{"offset": 0, "uptime_seconds": 1}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 1, "cluster_enabled": false, "has_config_file": true, "connected_clients": 2, "has_replication_login": false, "replication_login_as_wanted": null}, "127.0.0.1:11007": {"keys": 1, "kind": "data", "role": "replica", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1517976, "client_bytes": 57664, "uncounted_bytes": 0}, "run_id": "6ca629d4b0eb965dedfe89bdc57bb5471a21bd97", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11007, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "", "aclfile": "", "databases": "16", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "5", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 10}, "clock_ms": 1799567240622, "commands": 861, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12656640, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:47:20.625624649Z", "persistence": {"aof_enabled": false, "last_save_at": 1799567236, "last_bgsave_ok": true}, "replication": {"offset": 53, "replid": "66f6af3e41e0a34ef916793c4d544e3c44f6157f", "link_up": false, "primary": "127.0.0.1:11007", "priority": 100, "announced": true, "read_only": true, "follows_itself": true, "last_io_seconds": null, "sync_in_progress": false, "link_down_seconds": 1, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 4, "cluster_enabled": false, "has_config_file": true, "connected_clients": 2, "has_replication_login": false, "replication_login_as_wanted": null}}, "only_copies": {"127.0.0.1:11007": 1}, "last_primary": {"keys": {"127.0.0.1:11006": 1, "127.0.0.1:11007": 1}, "node": "127.0.0.1:11006", "epoch": 0, "offset": 53, "run_id": "7d4da352c8808d06808bb35ddbc637848fa85af1", "lineage": ["66f6af3e41e0a34ef916793c4d544e3c44f6157f"], "seen_at": "2027-01-10T07:47:19.345809251Z"}}'),
	('01a2fe91-94f7-731b-8cd5-9a11915331df', '2027-01-10 07:48:04.947225+00', '{"marks": [{"node": "127.0.0.1:11029", "what": {"mark": "clients_out", "run_id": "63d441838da14e13bd192d848d06d5920ee5be07"}}, {"node": "127.0.0.1:11029", "what": {"mark": "copy", "source": {"topology": "ledger"}, "asked_at": "2027-01-10T07:48:03.665551886Z", "copies_functions": true}}, {"node": "127.0.0.1:11029", "what": {"mark": "keys_taken", "users": {"default": ["~*"]}, "replid": "50283e102b0ddb57c31687aea8e9f264ced180dc"}}], "nodes": {"127.0.0.1:11029": {"keys": 3, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1626968, "client_bytes": 102400, "uncounted_bytes": 0}, "run_id": "63d441838da14e13bd192d848d06d5920ee5be07", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11029, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"dir": "/recorded/11029", "save": "3600 1 300 100 60 10000", "aclfile": "", "databases": "16", "appendonly": "no", "dbfilename": "dump.rdb", "repl-timeout": "60", "appenddirname": "appendonlydir", "appendfilename": "appendonly.aof", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "cluster-config-file": "nodes.conf", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "5", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 7}, "clock_ms": 1799567284925, "commands": 485, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12681216, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:04.927463396Z", "persistence": {"aof_enabled": false, "last_save_at": 1799567283, "last_bgsave_ok": true}, "replication": {"offset": 0, "replid": "50283e102b0ddb57c31687aea8e9f264ced180dc", "link_up": false, "primary": null, "priority": null, "read_only": null, "past_offsets": [{"offset": 0, "uptime_seconds": 0}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 1, "cluster_enabled": false, "has_config_file": true, "connected_clients": 4, "has_replication_login": false, "replication_login_as_wanted": null}}, "last_primary": {"keys": {"127.0.0.1:11029": 3}, "node": "127.0.0.1:11029", "epoch": 0, "offset": 0, "run_id": "63d441838da14e13bd192d848d06d5920ee5be07", "lineage": ["50283e102b0ddb57c31687aea8e9f264ced180dc"], "seen_at": "2027-01-10T07:48:04.927463396Z"}}'),
	('01a2fe90-ee63-779c-990c-cdd0c65f94a8', '2027-01-10 07:47:35.848164+00', '{"marks": [{"node": "127.0.0.1:11009", "what": {"mark": "deposed", "shard": "95457cd4-6447-5a94-9aae-dd850a0f2551", "forced": true, "offset": 3534, "replid": "0c5482294f00d7a8b4936822c23a85da6c6a9ae1", "run_id": "", "successor": "127.0.0.1:11008", "last_seen_at": "2027-01-10T07:47:23.184657415Z", "successor_keys": 0, "successor_run_id": "3a8ed42de4647156440c568dbeb2e3ab7424318b"}}], "nodes": {"127.0.0.1:11008": {"keys": 0, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1696168, "client_bytes": 34840, "uncounted_bytes": 0}, "run_id": "3a8ed42de4647156440c568dbeb2e3ab7424318b", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11008, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"dir": "/recorded/11008", "save": "3600 1 300 100 60 10000", "aclfile": "", "databases": "16", "appendonly": "no", "dbfilename": "dump.rdb", "repl-timeout": "60", "appenddirname": "appendonlydir", "appendfilename": "appendonly.aof", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "cluster-config-file": "nodes.conf", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 23, "READONLY": 1}, "clock_ms": 1799567255817, "commands": 2413, "full_syncs": 2, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12808192, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:47:35.818799505Z", "persistence": {"aof_enabled": false, "last_save_at": 1799567240, "last_bgsave_ok": true}, "replication": {"before": {"offset": 3535, "replid": "0c5482294f00d7a8b4936822c23a85da6c6a9ae1"}, "offset": 3548, "replid": "3b70ff896d378ac0208360c6d12e9cb24f2b5312", "link_up": false, "primary": null, "priority": null, "replicas": [{"state": "online", "offset": 3548, "address": "127.0.0.1:11010", "lag_seconds": 0}], "read_only": null, "past_offsets": [{"offset": 3534, "uptime_seconds": 4}, {"offset": 3548, "uptime_seconds": 10}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 1}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 15, "cluster_enabled": false, "has_config_file": true, "connected_clients": 4, "has_replication_login": false, "replication_login_as_wanted": null}, "127.0.0.1:11009": {"code": "unreachable", "sight": "silent", "since": "2027-01-10T07:47:23.537267253Z", "run_id": "56b1d3fc1923e53704b7d3187ff577e07baf7d0f", "contact": {"ip": "127.0.0.1", "port": 11009, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "message": "connection refused", "reported_at": "2027-01-10T07:47:23.184657415Z"}, "127.0.0.1:11010": {"keys": 0, "kind": "data", "role": "replica", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1527424, "client_bytes": 36664, "uncounted_bytes": 0}, "run_id": "8eeab5765cbda417ec98ef28a4dacf6e91953008", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11010, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"dir": "/recorded/11010", "save": "3600 1 300 100 60 10000", "aclfile": "", "databases": "16", "appendonly": "no", "dbfilename": "dump.rdb", "repl-timeout": "60", "appenddirname": "appendonlydir", "appendfilename": "appendonly.aof", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "cluster-config-file": "nodes.conf", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 17}, "clock_ms": 1799567255821, "commands": 2371, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12824576, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:47:35.822800016Z", "persistence": {"aof_enabled": false, "last_save_at": 1799567240, "last_bgsave_ok": true}, "replication": {"before": {"offset": 3535, "replid": "0c5482294f00d7a8b4936822c23a85da6c6a9ae1"}, "offset": 3548, "replid": "3b70ff896d378ac0208360c6d12e9cb24f2b5312", "link_up": true, "primary": "127.0.0.1:11008", "priority": 100, "announced": true, "read_only": true, "last_io_seconds": 5, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 15, "cluster_enabled": false, "has_config_file": true, "connected_clients": 5, "has_replication_login": false, "replication_login_as_wanted": null}}, "copies": {"127.0.0.1:11009": {"keys": 0, "offset": 3534, "replid": "0c5482294f00d7a8b4936822c23a85da6c6a9ae1", "run_id": "56b1d3fc1923e53704b7d3187ff577e07baf7d0f", "seen_at": "2027-01-10T07:47:23.184657415Z", "replicas": ["127.0.0.1:11008", "127.0.0.1:11010"], "past_offsets": [{"offset": 604, "uptime_seconds": 1}], "expiring_keys": 0}}, "last_primary": {"keys": {"127.0.0.1:11008": 27, "127.0.0.1:11009": 27, "127.0.0.1:11010": 27}, "node": "127.0.0.1:11009", "epoch": 0, "offset": 2196, "run_id": "56b1d3fc1923e53704b7d3187ff577e07baf7d0f", "lineage": ["d34f34905766c8f37c52ae59c9ceedfde4ef7c01", "0c5482294f00d7a8b4936822c23a85da6c6a9ae1"], "seen_at": "2027-01-10T07:47:22.134700133Z"}}'),
	('01a2fe90-f039-753a-abf3-69a746cd8e6e', '2027-01-10 07:47:36.136753+00', '{"marks": [], "nodes": {"127.0.0.1:11011": {"code": "unreachable", "sight": "silent", "since": "2027-01-10T07:47:24.351035894Z", "run_id": "5f353e5d73fd3a8a3d92f5bc99717a4b9eb0f87e", "contact": {"ip": "127.0.0.1", "port": 11011, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "message": "connection refused", "reported_at": "2027-01-10T07:47:23.516252038Z"}, "127.0.0.1:11012": {"keys": 0, "kind": "data", "role": "replica", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1416072, "client_bytes": 5400, "uncounted_bytes": 0}, "run_id": "971a6d1d8085344e5a58f23e9c2acdb579beab4a", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11012, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"dir": "/recorded/11012", "save": "3600 1 300 100 60 10000", "aclfile": "", "databases": "16", "appendonly": "no", "dbfilename": "dump.rdb", "repl-timeout": "60", "appenddirname": "appendonlydir", "appendfilename": "appendonly.aof", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "cluster-config-file": "nodes.conf", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 15}, "clock_ms": 1799567256124, "commands": 6532, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12664832, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:47:36.125886815Z", "persistence": {"aof_enabled": false, "last_save_at": 1799567240, "last_bgsave_ok": true}, "replication": {"offset": 0, "replid": "e6581f7860e3a7730e2e2078452ea00bc18f978b", "link_up": false, "primary": "127.0.0.1:11011", "priority": 100, "announced": true, "read_only": true, "last_io_seconds": null, "sync_in_progress": false, "link_down_seconds": 13, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 16, "cluster_enabled": false, "has_config_file": true, "connected_clients": 2, "has_replication_login": false, "replication_login_as_wanted": null}}, "copies": {"127.0.0.1:11011": {"keys": 0, "offset": 0, "replid": "e6581f7860e3a7730e2e2078452ea00bc18f978b", "run_id": "5f353e5d73fd3a8a3d92f5bc99717a4b9eb0f87e", "seen_at": "2027-01-10T07:47:23.516252038Z", "replicas": ["127.0.0.1:11012"], "past_offsets": [{"offset": 0, "uptime_seconds": 1}], "expiring_keys": 0}}}'),
	('01a2fe91-8277-7181-979a-4fb18b44eca0', '2027-01-10 07:47:59.864707+00', '{"marks": [], "nodes": {"127.0.0.1:11028": {"keys": 2, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1453072, "client_bytes": 53760, "uncounted_bytes": 0}, "run_id": "ac057afd320607d3d4dbeef11108df224de6d2de", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11028, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"dir": "/recorded/11028", "save": "3600 1 300 100 60 10000", "aclfile": "", "databases": "16", "appendonly": "no", "dbfilename": "dump.rdb", "repl-timeout": "60", "appenddirname": "appendonlydir", "appendfilename": "appendonly.aof", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "cluster-config-file": "nodes.conf", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 7}, "clock_ms": 1799567279852, "commands": 192, "full_syncs": 2, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12632064, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:47:59.855964298Z", "persistence": {"aof_enabled": false, "last_save_at": 1799567278, "last_bgsave_ok": true}, "replication": {"offset": 95, "replid": "609f51ad12334d3a6827a748d2db968493adb347", "link_up": false, "primary": null, "priority": null, "read_only": null, "past_offsets": [{"offset": 95, "uptime_seconds": 1}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 1, "cluster_enabled": false, "has_config_file": true, "connected_clients": 2, "has_replication_login": false, "replication_login_as_wanted": null}}, "last_primary": {"keys": {"127.0.0.1:11028": 2}, "node": "127.0.0.1:11028", "epoch": 0, "offset": 95, "run_id": "ac057afd320607d3d4dbeef11108df224de6d2de", "lineage": ["609f51ad12334d3a6827a748d2db968493adb347"], "seen_at": "2027-01-10T07:47:59.855964298Z"}}'),
	('01a2fe91-6404-72f6-a638-9964cd551ab6', '2027-01-10 07:48:10.973381+00', '{"marks": [{"node": "127.0.0.1:11022", "what": {"mark": "deposed", "shard": "226e15a7-cbe7-57bd-92e3-51835eece035", "forced": false, "offset": 3181, "replid": "063d23d1e320c5105d1ecdf36a3e83c545275c95", "run_id": "4a73282db8a3cdebd98b00f2a4d355cee1293c58", "last_keys": 0, "successor": "127.0.0.1:11023", "last_replid": "063d23d1e320c5105d1ecdf36a3e83c545275c95", "successor_keys": 0, "successor_run_id": "2058ca2e3b497dd1edd1211cf898dad5a93f0fc8"}}, {"node": "127.0.0.1:11022", "what": {"mark": "paused", "until": "2027-01-10T07:48:10.245396922Z"}}, {"node": "127.0.0.1:11022", "what": {"mark": "unwritten"}}, {"node": "127.0.0.1:11023", "what": {"mark": "setting", "name": "replica-priority", "original": "100"}}, {"node": "127.0.0.1:11023", "what": {"mark": "unwritten"}}], "nodes": {"127.0.0.1:11022": {"keys": 0, "kind": "data", "role": "replica", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1721616, "client_bytes": 118584, "uncounted_bytes": 0}, "run_id": "4a73282db8a3cdebd98b00f2a4d355cee1293c58", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11022, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "aclfile": "", "databases": "16", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "maxmemory-samples": "7", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "5", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 9}, "clock_ms": 1799567290946, "commands": 2223, "full_syncs": 1, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12886016, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:10.954441661Z", "persistence": {"aof_enabled": false, "last_save_at": 1799567270, "last_bgsave_ok": true}, "replication": {"before": {"offset": 3182, "replid": "063d23d1e320c5105d1ecdf36a3e83c545275c95"}, "offset": 3597, "replid": "4e5ccebcb2ccaf5b4da17b570df51d6af0839d1e", "link_up": true, "primary": "127.0.0.1:11023", "priority": 100, "announced": true, "read_only": true, "last_io_seconds": 0, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 20, "cluster_enabled": false, "has_config_file": true, "connected_clients": 6, "has_replication_login": false, "replication_login_as_wanted": null}, "127.0.0.1:11023": {"keys": 0, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1739648, "client_bytes": 108600, "uncounted_bytes": 0}, "run_id": "2058ca2e3b497dd1edd1211cf898dad5a93f0fc8", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11023, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "aclfile": "", "databases": "16", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "maxmemory-samples": "7", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "5", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 23}, "clock_ms": 1799567290945, "commands": 2254, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12890112, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:10.947847522Z", "persistence": {"aof_enabled": false, "last_save_at": 1799567270, "last_bgsave_ok": true}, "replication": {"before": {"offset": 3182, "replid": "063d23d1e320c5105d1ecdf36a3e83c545275c95"}, "offset": 3597, "replid": "4e5ccebcb2ccaf5b4da17b570df51d6af0839d1e", "link_up": false, "primary": null, "priority": null, "replicas": [{"state": "online", "offset": 0, "address": "127.0.0.1:11022", "lag_seconds": 0}], "read_only": null, "past_offsets": [{"offset": 3181, "uptime_seconds": 20}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 1}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 20, "cluster_enabled": false, "has_config_file": true, "connected_clients": 4, "has_replication_login": false, "replication_login_as_wanted": null}, "127.0.0.1:11024": {"keys": 0, "kind": "sentinel", "role": "sentinel", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 0, "uncounted_bytes": 0}, "run_id": "dd406d89b74c557c66fdf14bd95358b3f46cc4cc", "cluster": null, "loading": false, "version": "7.0.15", "sentinel": {"tilt": false, "my_id": "2b8f5d06a32768c003420c0414479e2737780c0d", "watches": {"queue": {"epoch": 1, "flags": ["master"], "quorum": 2, "run_id": "", "primary": "127.0.0.1:11023", "failover": null, "replicas": [{"flags": ["slave"], "age_ms": 1, "offset": 3597, "run_id": "4a73282db8a3cdebd98b00f2a4d355cee1293c58", "address": "127.0.0.1:11022", "link_up": true, "priority": 100}], "no_quorum": null, "sentinels": {"a77ab078517aa15769a5d8a016fe0b760815f407": {"down": false, "quiet": false, "address": "127.0.0.1:11026"}, "d31ff91e644e79536c62d525dae47ce265ec76a6": {"down": false, "quiet": false, "address": "127.0.0.1:11025"}}, "down_after_ms": 1000, "parallel_syncs": 1, "failover_timeout_ms": 180000}}}, "settings": {}, "functions": false, "statistics": {"errors": {}, "clock_ms": 1799567290950, "commands": 672, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": null, "evicted_keys": 0, "backlog_bytes": 0, "good_replicas": null, "machine_bytes": 0, "resident_bytes": 0, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:10.951084013Z", "persistence": {"aof_enabled": false, "last_save_at": 0, "last_bgsave_ok": false}, "replication": {"offset": 0, "replid": "", "link_up": false, "primary": null, "priority": null, "read_only": null, "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 20, "cluster_enabled": false, "has_config_file": true, "connected_clients": 5, "has_replication_login": false, "replication_login_as_wanted": null}, "127.0.0.1:11025": {"keys": 0, "kind": "sentinel", "role": "sentinel", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 0, "uncounted_bytes": 0}, "run_id": "c86840ccf7853d40047a9805679fe33cbb086549", "cluster": null, "loading": false, "version": "7.0.15", "sentinel": {"tilt": false, "my_id": "d31ff91e644e79536c62d525dae47ce265ec76a6", "watches": {"queue": {"epoch": 1, "flags": ["disconnected", "master"], "quorum": 2, "run_id": "", "primary": "127.0.0.1:11023", "failover": null, "replicas": [{"flags": ["disconnected", "slave"], "age_ms": 0, "offset": 0, "run_id": "", "address": "127.0.0.1:11022", "link_up": false, "priority": 100}], "no_quorum": null, "sentinels": {"2b8f5d06a32768c003420c0414479e2737780c0d": {"down": false, "quiet": false, "address": "127.0.0.1:11024"}, "a77ab078517aa15769a5d8a016fe0b760815f407": {"down": false, "quiet": false, "address": "127.0.0.1:11026"}}, "down_after_ms": 1000, "parallel_syncs": 1, "failover_timeout_ms": 180000}}}, "settings": {}, "functions": false, "statistics": {"errors": {}, "clock_ms": 1799567290951, "commands": 633, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": null, "evicted_keys": 0, "backlog_bytes": 0, "good_replicas": null, "machine_bytes": 0, "resident_bytes": 0, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:10.952360694Z", "persistence": {"aof_enabled": false, "last_save_at": 0, "last_bgsave_ok": false}, "replication": {"offset": 0, "replid": "", "link_up": false, "primary": null, "priority": null, "read_only": null, "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 20, "cluster_enabled": false, "has_config_file": true, "connected_clients": 5, "has_replication_login": false, "replication_login_as_wanted": null}, "127.0.0.1:11026": {"keys": 0, "kind": "sentinel", "role": "sentinel", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 0, "uncounted_bytes": 0}, "run_id": "f316ed6d4f047057bab30cc82bf78aa6c33189ff", "cluster": null, "loading": false, "version": "7.0.15", "sentinel": {"tilt": false, "my_id": "a77ab078517aa15769a5d8a016fe0b760815f407", "watches": {"queue": {"epoch": 1, "flags": ["disconnected", "master"], "quorum": 2, "run_id": "", "primary": "127.0.0.1:11023", "failover": null, "replicas": [{"flags": ["disconnected", "slave"], "age_ms": 0, "offset": 0, "run_id": "", "address": "127.0.0.1:11022", "link_up": false, "priority": 100}], "no_quorum": null, "sentinels": {"2b8f5d06a32768c003420c0414479e2737780c0d": {"down": false, "quiet": false, "address": "127.0.0.1:11024"}, "d31ff91e644e79536c62d525dae47ce265ec76a6": {"down": false, "quiet": false, "address": "127.0.0.1:11025"}}, "down_after_ms": 1000, "parallel_syncs": 1, "failover_timeout_ms": 180000}}}, "settings": {}, "functions": false, "statistics": {"errors": {}, "clock_ms": 1799567290953, "commands": 638, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": null, "evicted_keys": 0, "backlog_bytes": 0, "good_replicas": null, "machine_bytes": 0, "resident_bytes": 0, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:10.953495459Z", "persistence": {"aof_enabled": false, "last_save_at": 0, "last_bgsave_ok": false}, "replication": {"offset": 0, "replid": "", "link_up": false, "primary": null, "priority": null, "read_only": null, "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 20, "cluster_enabled": false, "has_config_file": true, "connected_clients": 6, "has_replication_login": false, "replication_login_as_wanted": null}}}'),
	('01a2fe91-2c5d-7386-9f5b-152b00013349', '2027-01-10 07:48:09.098423+00', '{"marks": [{"node": "127.0.0.1:11014", "what": {"id": "8da0a39897e59ba8f3c840932302695bbb9709db", "mark": "identity"}}, {"node": "127.0.0.1:11017", "what": {"mark": "hold", "shard": "78819cf9-4cd0-5f4e-a940-36ad1c1b7996", "until": "2027-01-10T07:48:13.447889153Z", "elected": false}}], "nodes": {"127.0.0.1:11014": {"keys": 0, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 2597552, "client_bytes": 59904, "uncounted_bytes": 0}, "run_id": "d5d81d071337956def9f1fdbb1c572c486d8ab94", "cluster": {"open": [], "my_id": "0079192b263ec3a9cb47cfdc4a0f3d40cff11906", "peers": {"0079192b263ec3a9cb47cfdc4a0f3d40cff11906": {"role": "primary", "epoch": 0, "slots": "", "failed": false, "linked": true, "address": "127.0.0.1:11014", "primary": null, "suspect": false, "bus_port": 21014, "handshake": false}}, "health": {"0079192b263ec3a9cb47cfdc4a0f3d40cff11906": "online"}, "my_epoch": 0, "state_ok": false, "current_epoch": 0}, "contact": {"ip": "127.0.0.1", "port": 11014, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"dir": "/recorded/11014", "save": "3600 1 300 100 60 10000", "aclfile": "", "databases": "16", "dbfilename": "dump.rdb", "repl-timeout": "60", "appenddirname": "appendonlydir", "appendfilename": "appendonly.aof", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "cluster-config-file": "nodes.conf", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "1000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 4, "MOVED": 24}, "clock_ms": 1799567289066, "commands": 26780, "full_syncs": 1, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 14225408, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:09.079535541Z", "persistence": {"aof_enabled": false, "last_save_at": 1799567289, "last_bgsave_ok": true}, "replication": {"before": {"offset": 43, "replid": "758f735041ffd013813f6030b86f8c31bf7553d0"}, "offset": 94, "replid": "e213b71f4b8690a0265bd1d98bc73be3e34f4ffa", "link_up": false, "primary": null, "priority": null, "read_only": null, "past_offsets": [{"offset": 94, "uptime_seconds": 33}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 33, "cluster_enabled": true, "has_config_file": true, "connected_clients": 2, "has_replication_login": false, "replication_login_as_wanted": null}, "127.0.0.1:11015": {"keys": 6, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 2667832, "client_bytes": 59904, "uncounted_bytes": 0}, "run_id": "92cd4479773f0ab156a6b00738a364552e1ce6be", "cluster": {"open": [], "my_id": "69d653c65ac23a79e1857fa8de80f1d91b4792e3", "peers": {"63816bdd064679d47a4c3ab6f70533ee0e267687": {"role": "primary", "epoch": 5, "slots": "0-4095", "failed": false, "linked": true, "address": "127.0.0.1:11017", "primary": null, "suspect": false, "bus_port": 21017, "handshake": false}, "69d653c65ac23a79e1857fa8de80f1d91b4792e3": {"role": "primary", "epoch": 2, "slots": "5461-9556", "failed": false, "linked": true, "address": "127.0.0.1:11015", "primary": null, "suspect": false, "bus_port": 21015, "handshake": false}, "7aa0bc312bf4dd0f4210d1e178998fdb8159350c": {"role": "primary", "epoch": 4, "slots": "4096-5460,9557-10921,15018-16383", "failed": false, "linked": true, "address": "127.0.0.1:11018", "primary": null, "suspect": false, "bus_port": 21018, "handshake": false}, "f9f4d794872511b823f57cde8d5393d07b0ce8e2": {"role": "primary", "epoch": 3, "slots": "10922-15017", "failed": false, "linked": true, "address": "127.0.0.1:11016", "primary": null, "suspect": false, "bus_port": 21016, "handshake": false}}, "health": {"63816bdd064679d47a4c3ab6f70533ee0e267687": "online", "69d653c65ac23a79e1857fa8de80f1d91b4792e3": "online", "7aa0bc312bf4dd0f4210d1e178998fdb8159350c": "online", "f9f4d794872511b823f57cde8d5393d07b0ce8e2": "online"}, "my_epoch": 2, "state_ok": true, "current_epoch": 5}, "contact": {"ip": "127.0.0.1", "port": 11015, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"dir": "/recorded/11015", "save": "3600 1 300 100 60 10000", "aclfile": "", "databases": "16", "dbfilename": "dump.rdb", "repl-timeout": "60", "appenddirname": "appendonlydir", "appendfilename": "appendonly.aof", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "cluster-config-file": "nodes.conf", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "1000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 4}, "clock_ms": 1799567289067, "commands": 25148, "full_syncs": 1, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 13692928, "cluster_connections": 6, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:09.071615329Z", "persistence": {"aof_enabled": false, "last_save_at": 1799567256, "last_bgsave_ok": true}, "replication": {"offset": 140, "replid": "2c73ef92227d0eca6e84c37554de3800d755932c", "link_up": false, "primary": null, "priority": null, "read_only": null, "past_offsets": [{"offset": 140, "uptime_seconds": 8}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 33, "cluster_enabled": true, "has_config_file": true, "connected_clients": 2, "has_replication_login": false, "replication_login_as_wanted": null}, "127.0.0.1:11016": {"keys": 9, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 2674192, "client_bytes": 59904, "uncounted_bytes": 0}, "run_id": "d2f97da91f3f22e9e91d6e874a93d90dc17a47e1", "cluster": {"open": [], "my_id": "f9f4d794872511b823f57cde8d5393d07b0ce8e2", "peers": {"63816bdd064679d47a4c3ab6f70533ee0e267687": {"role": "primary", "epoch": 5, "slots": "0-4095", "failed": false, "linked": true, "address": "127.0.0.1:11017", "primary": null, "suspect": false, "bus_port": 21017, "handshake": false}, "69d653c65ac23a79e1857fa8de80f1d91b4792e3": {"role": "primary", "epoch": 2, "slots": "5461-9556", "failed": false, "linked": true, "address": "127.0.0.1:11015", "primary": null, "suspect": false, "bus_port": 21015, "handshake": false}, "7aa0bc312bf4dd0f4210d1e178998fdb8159350c": {"role": "primary", "epoch": 4, "slots": "4096-5460,9557-10921,15018-16383", "failed": false, "linked": true, "address": "127.0.0.1:11018", "primary": null, "suspect": false, "bus_port": 21018, "handshake": false}, "f9f4d794872511b823f57cde8d5393d07b0ce8e2": {"role": "primary", "epoch": 3, "slots": "10922-15017", "failed": false, "linked": true, "address": "127.0.0.1:11016", "primary": null, "suspect": false, "bus_port": 21016, "handshake": false}}, "health": {"63816bdd064679d47a4c3ab6f70533ee0e267687": "online", "69d653c65ac23a79e1857fa8de80f1d91b4792e3": "online", "7aa0bc312bf4dd0f4210d1e178998fdb8159350c": "online", "f9f4d794872511b823f57cde8d5393d07b0ce8e2": "online"}, "my_epoch": 3, "state_ok": true, "current_epoch": 5}, "contact": {"ip": "127.0.0.1", "port": 11016, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"dir": "/recorded/11016", "save": "3600 1 300 100 60 10000", "aclfile": "", "databases": "16", "dbfilename": "dump.rdb", "repl-timeout": "60", "appenddirname": "appendonlydir", "appendfilename": "appendonly.aof", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "cluster-config-file": "nodes.conf", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "1000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 4}, "clock_ms": 1799567289067, "commands": 25166, "full_syncs": 1, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 14061568, "cluster_connections": 6, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:09.075724795Z", "persistence": {"aof_enabled": false, "last_save_at": 1799567256, "last_bgsave_ok": true}, "replication": {"offset": 173, "replid": "f91c86ef433c4cd6eef3ee1e8d7da2e21ced698a", "link_up": false, "primary": null, "priority": null, "read_only": null, "past_offsets": [{"offset": 173, "uptime_seconds": 7}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 33, "cluster_enabled": true, "has_config_file": true, "connected_clients": 2, "has_replication_login": false, "replication_login_as_wanted": null}, "127.0.0.1:11017": {"keys": 6, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 2289360, "client_bytes": 51712, "uncounted_bytes": 0}, "run_id": "bc024e0575e086fcb07da28728ff3b3c1a1fc0fb", "cluster": {"open": [], "my_id": "63816bdd064679d47a4c3ab6f70533ee0e267687", "peers": {"63816bdd064679d47a4c3ab6f70533ee0e267687": {"role": "primary", "epoch": 5, "slots": "0-4095", "failed": false, "linked": true, "address": "127.0.0.1:11017", "primary": null, "suspect": false, "bus_port": 21017, "handshake": false}, "69d653c65ac23a79e1857fa8de80f1d91b4792e3": {"role": "primary", "epoch": 2, "slots": "5461-9556", "failed": false, "linked": true, "address": "127.0.0.1:11015", "primary": null, "suspect": false, "bus_port": 21015, "handshake": false}, "7aa0bc312bf4dd0f4210d1e178998fdb8159350c": {"role": "primary", "epoch": 4, "slots": "4096-5460,9557-10921,15018-16383", "failed": false, "linked": true, "address": "127.0.0.1:11018", "primary": null, "suspect": false, "bus_port": 21018, "handshake": false}, "f9f4d794872511b823f57cde8d5393d07b0ce8e2": {"role": "primary", "epoch": 3, "slots": "10922-15017", "failed": false, "linked": true, "address": "127.0.0.1:11016", "primary": null, "suspect": false, "bus_port": 21016, "handshake": false}}, "health": {"63816bdd064679d47a4c3ab6f70533ee0e267687": "online", "69d653c65ac23a79e1857fa8de80f1d91b4792e3": "online", "7aa0bc312bf4dd0f4210d1e178998fdb8159350c": "online", "f9f4d794872511b823f57cde8d5393d07b0ce8e2": "online"}, "my_epoch": 5, "state_ok": true, "current_epoch": 5}, "contact": {"ip": "127.0.0.1", "port": 11017, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"dir": "/recorded/11017", "save": "3600 1 300 100 60 10000", "aclfile": "", "databases": "16", "dbfilename": "dump.rdb", "repl-timeout": "60", "appenddirname": "appendonlydir", "appendfilename": "appendonly.aof", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "cluster-config-file": "nodes.conf", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "1000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 5, "MOVED": 6}, "clock_ms": 1799567289068, "commands": 1917, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 13721600, "cluster_connections": 6, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:09.077315053Z", "persistence": {"aof_enabled": false, "last_save_at": 1799567256, "last_bgsave_ok": true}, "replication": {"before": {"offset": 43, "replid": "c85a610c5ea52d312c65c2cb245b0dbbaa969ea8"}, "offset": 42, "replid": "758f735041ffd013813f6030b86f8c31bf7553d0", "link_up": false, "primary": null, "priority": null, "read_only": null, "past_offsets": [{"offset": 42, "uptime_seconds": 32}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 33, "cluster_enabled": true, "has_config_file": true, "connected_clients": 2, "has_replication_login": false, "replication_login_as_wanted": null}, "127.0.0.1:11018": {"keys": 9, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 2277168, "client_bytes": 59904, "uncounted_bytes": 0}, "run_id": "b1808ec758e9ba51f7a3c5c90d7ebd14c10e62d7", "cluster": {"open": [], "my_id": "7aa0bc312bf4dd0f4210d1e178998fdb8159350c", "peers": {"63816bdd064679d47a4c3ab6f70533ee0e267687": {"role": "primary", "epoch": 5, "slots": "0-4095", "failed": false, "linked": true, "address": "127.0.0.1:11017", "primary": null, "suspect": false, "bus_port": 21017, "handshake": false}, "69d653c65ac23a79e1857fa8de80f1d91b4792e3": {"role": "primary", "epoch": 2, "slots": "5461-9556", "failed": false, "linked": true, "address": "127.0.0.1:11015", "primary": null, "suspect": false, "bus_port": 21015, "handshake": false}, "7aa0bc312bf4dd0f4210d1e178998fdb8159350c": {"role": "primary", "epoch": 4, "slots": "4096-5460,9557-10921,15018-16383", "failed": false, "linked": true, "address": "127.0.0.1:11018", "primary": null, "suspect": false, "bus_port": 21018, "handshake": false}, "f9f4d794872511b823f57cde8d5393d07b0ce8e2": {"role": "primary", "epoch": 3, "slots": "10922-15017", "failed": false, "linked": true, "address": "127.0.0.1:11016", "primary": null, "suspect": false, "bus_port": 21016, "handshake": false}}, "health": {"63816bdd064679d47a4c3ab6f70533ee0e267687": "online", "69d653c65ac23a79e1857fa8de80f1d91b4792e3": "online", "7aa0bc312bf4dd0f4210d1e178998fdb8159350c": "online", "f9f4d794872511b823f57cde8d5393d07b0ce8e2": "online"}, "my_epoch": 4, "state_ok": true, "current_epoch": 5}, "contact": {"ip": "127.0.0.1", "port": 11018, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"dir": "/recorded/11018", "save": "3600 1 300 100 60 10000", "aclfile": "", "databases": "16", "dbfilename": "dump.rdb", "repl-timeout": "60", "appenddirname": "appendonlydir", "appendfilename": "appendonly.aof", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "cluster-config-file": "nodes.conf", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "1000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 5}, "clock_ms": 1799567289070, "commands": 39825, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 13602816, "cluster_connections": 6, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:09.078347076Z", "persistence": {"aof_enabled": false, "last_save_at": 1799567256, "last_bgsave_ok": true}, "replication": {"offset": 0, "replid": "493a2203069d22f2b963fc0714ae490f0aed6e68", "link_up": false, "primary": null, "priority": null, "read_only": null, "past_offsets": [{"offset": 0, "uptime_seconds": 5}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 33, "cluster_enabled": true, "has_config_file": true, "connected_clients": 2, "has_replication_login": false, "replication_login_as_wanted": null}}}'),
	('01a2fe91-a149-76c3-9473-48cbaf15939a', '2027-01-10 07:48:06.928541+00', '{"marks": [], "nodes": {"127.0.0.1:11030": {"keys": 0, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 67108864, "used_bytes": 1515584, "client_bytes": 53760, "uncounted_bytes": 8}, "run_id": "ac58c18188a57dcc6c726c83591f8dfe27f82cbb", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11030, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "aclfile": "", "databases": "16", "maxmemory": "67108864", "appendonly": "yes", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "repl-backlog-size": "2097152", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 14, "NOAUTH": 1}, "clock_ms": 1799567286900, "commands": 309, "full_syncs": 1, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 2097152, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12906496, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:06.904019622Z", "persistence": {"aof_enabled": true, "last_save_at": 1799567286, "last_bgsave_ok": true}, "replication": {"offset": 0, "replid": "084424ca03bdc3783108861a54937203a93ff28c", "link_up": false, "primary": null, "priority": null, "replicas": [{"state": "online", "offset": 0, "address": "127.0.0.1:11031", "lag_seconds": 0}], "read_only": null, "past_offsets": [{"offset": 0, "uptime_seconds": 0}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 1}, "bus_reachable": null, "requires_login": true, "uptime_seconds": 0, "cluster_enabled": false, "has_config_file": true, "connected_clients": 2, "has_replication_login": true, "replication_login_as_wanted": true}, "127.0.0.1:11031": {"keys": 0, "kind": "data", "role": "replica", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 67108864, "used_bytes": 1494944, "client_bytes": 70920, "uncounted_bytes": 8}, "run_id": "faf28fb1516c2d8223daced8a416d1081f67edc2", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11031, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "aclfile": "", "databases": "16", "maxmemory": "67108864", "appendonly": "yes", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "repl-backlog-size": "2097152", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 15}, "clock_ms": 1799567286904, "commands": 308, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 2097152, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12730368, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:06.910996347Z", "persistence": {"aof_enabled": true, "last_save_at": 1799567286, "last_bgsave_ok": true}, "replication": {"offset": 0, "replid": "084424ca03bdc3783108861a54937203a93ff28c", "link_up": true, "primary": "127.0.0.1:11030", "priority": 100, "announced": true, "read_only": true, "last_io_seconds": 0, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": true, "uptime_seconds": 0, "cluster_enabled": false, "has_config_file": true, "connected_clients": 3, "has_replication_login": true, "replication_login_as_wanted": true}}}'),
	('01a2fe91-52de-74e4-81f0-957d908bd434', '2027-01-10 07:48:09.336376+00', '{"marks": [], "nodes": {"127.0.0.1:11019": {"keys": 1, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 67108864, "used_bytes": 1619776, "client_bytes": 33096, "uncounted_bytes": 0}, "run_id": "5b4389236889267618de5726cc6a72838f9f2649", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11019, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "aclfile": "", "databases": "16", "maxmemory": "67108864", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "2", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 15, "NOAUTH": 1}, "clock_ms": 1799567289312, "commands": 1177, "full_syncs": 1, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12713984, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:09.313397645Z", "persistence": {"aof_enabled": false, "last_save_at": 1799567266, "last_bgsave_ok": true}, "replication": {"offset": 89, "replid": "2ec2132221e82d9eef213cfb7f09b037f62acbeb", "link_up": false, "primary": null, "priority": null, "replicas": [{"state": "online", "offset": 89, "address": "127.0.0.1:11020", "lag_seconds": 1}], "read_only": null, "past_offsets": [{"offset": 0, "uptime_seconds": 0}, {"offset": 61, "uptime_seconds": 5}, {"offset": 75, "uptime_seconds": 10}, {"offset": 89, "uptime_seconds": 21}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 1}, "bus_reachable": null, "requires_login": true, "uptime_seconds": 23, "cluster_enabled": false, "has_config_file": true, "connected_clients": 3, "has_replication_login": true, "replication_login_as_wanted": true}, "127.0.0.1:11020": {"keys": 1, "kind": "data", "role": "replica", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 67108864, "used_bytes": 1498432, "client_bytes": 33064, "uncounted_bytes": 0}, "run_id": "df1baea2214e358c18555cfa400349604a9e1942", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11020, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "aclfile": "", "databases": "16", "maxmemory": "67108864", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "2", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 15}, "clock_ms": 1799567289311, "commands": 1149, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12738560, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:09.314790223Z", "persistence": {"aof_enabled": false, "last_save_at": 1799567266, "last_bgsave_ok": true}, "replication": {"offset": 89, "replid": "2ec2132221e82d9eef213cfb7f09b037f62acbeb", "link_up": true, "primary": "127.0.0.1:11019", "priority": 100, "announced": true, "read_only": true, "last_io_seconds": 3, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": true, "uptime_seconds": 23, "cluster_enabled": false, "has_config_file": true, "connected_clients": 3, "has_replication_login": true, "replication_login_as_wanted": true}, "127.0.0.1:11021": {"keys": 0, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1336888, "client_bytes": 24320, "uncounted_bytes": 0}, "run_id": "cfc9f71ee55410cb84b360633ecdb68ecd2bf18e", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11021, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "aclfile": "", "databases": "16", "maxmemory": "0", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "2", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 8}, "clock_ms": 1799567289319, "commands": 107, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12607488, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:09.321622818Z", "persistence": {"aof_enabled": false, "last_save_at": 1799567266, "last_bgsave_ok": true}, "replication": {"offset": 0, "replid": "c1f160e115d4ee8d79700dc54065ef2da3755e25", "link_up": false, "primary": null, "priority": null, "read_only": null, "past_offsets": [{"offset": 0, "uptime_seconds": 23}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": true, "uptime_seconds": 23, "cluster_enabled": false, "has_config_file": true, "connected_clients": 2, "has_replication_login": true, "replication_login_as_wanted": true}}, "last_primary": {"keys": {"127.0.0.1:11019": 1, "127.0.0.1:11020": 1, "127.0.0.1:11021": 0}, "node": "127.0.0.1:11019", "epoch": 0, "offset": 89, "run_id": "5b4389236889267618de5726cc6a72838f9f2649", "lineage": ["2ec2132221e82d9eef213cfb7f09b037f62acbeb"], "seen_at": "2027-01-10T07:48:09.313397645Z"}}');


--
-- Data for Name: outdated_haproxies; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: plan_shapes; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.plan_shapes VALUES
	('01a2fe90-e044-7494-91f4-23fc3b2bfba7', '{"tls": null, "mode": "replication", "nodes": [{"zone": "a", "address": "127.0.0.1:11006"}, {"zone": "b", "address": "127.0.0.1:11007"}], "users": null, "failover": {"mode": "shadow", "assist": null, "grace_seconds": 1, "silence_seconds": null, "cooldown_seconds": 600}, "replicas": 1, "settings": {"maxmemory-policy": "nonsense"}, "placement": {"spread": ["zone", "host"], "strict": false, "primaries": null}, "credentials": {"admin": null, "former": null, "sentinel": null, "replication": null}, "master_name": null}', '{"mode": "replication", "shard": {"id": "ff697a83-a00f-5e30-a2c8-75a7fcbc88e3", "index": 0, "members": ["127.0.0.1:11006", "127.0.0.1:11007"]}}'),
	('01a2fe90-f1eb-73f6-81fe-ac0b462c274a', '{"tls": null, "mode": "replication", "nodes": [{"zone": "a", "address": "127.0.0.1:11011"}, {"zone": "b", "address": "127.0.0.1:11012"}, {"zone": "c", "address": "127.0.0.1:11013"}], "users": null, "failover": {"mode": "shadow", "assist": null, "grace_seconds": 1, "silence_seconds": null, "cooldown_seconds": 600}, "replicas": 2, "settings": {}, "placement": {"spread": ["zone", "host"], "strict": false, "primaries": null}, "credentials": {"admin": null, "former": null, "sentinel": null, "replication": null}, "master_name": null}', '{"mode": "replication", "shard": {"id": "40b4d05d-31f2-506c-a4ee-6e5cf10d8632", "index": 0, "members": ["127.0.0.1:11011", "127.0.0.1:11012", "127.0.0.1:11013"]}}'),
	('01a2fe91-3866-74b3-b06d-e509a4511806', '{"tls": null, "mode": "cluster", "nodes": [{"zone": "a", "address": "127.0.0.1:11014"}, {"zone": "b", "address": "127.0.0.1:11015"}, {"zone": "c", "address": "127.0.0.1:11016"}, {"zone": "a", "address": "127.0.0.1:11017"}], "users": null, "shards": 3, "failover": {"mode": "shadow", "assist": null, "grace_seconds": 1, "silence_seconds": null, "cooldown_seconds": 600}, "settings": {}, "overrides": {"shards": [{"shard": "78819cf9-4cd0-5f4e-a940-36ad1c1b7996", "replicas": 1}]}, "placement": {"spread": ["zone", "host"], "strict": false, "primaries": null}, "credentials": {"admin": null, "former": null, "sentinel": null, "replication": null}, "replicas_per_shard": 0}', '{"mode": "cluster", "shards": [[{"id": "78819cf9-4cd0-5f4e-a940-36ad1c1b7996", "index": 0, "members": ["127.0.0.1:11014", "127.0.0.1:11017"]}, "0-5460"], [{"id": "1b79e65b-aef2-5458-ba9f-41e788a24256", "index": 1, "members": ["127.0.0.1:11015"]}, "5461-10921"], [{"id": "7489ffb0-1b8d-5bbe-84bd-49db64670e03", "index": 2, "members": ["127.0.0.1:11016"]}, "10922-16383"]]}'),
	('01a2fe91-3e0a-754c-971c-1a1101b26221', '{"tls": null, "mode": "cluster", "nodes": [{"zone": "a", "address": "127.0.0.1:11014"}, {"zone": "b", "address": "127.0.0.1:11015"}, {"zone": "c", "address": "127.0.0.1:11016"}, {"zone": "a", "address": "127.0.0.1:11017"}, {"zone": "b", "address": "127.0.0.1:11018"}], "users": null, "shards": 4, "failover": {"mode": "shadow", "assist": null, "grace_seconds": 1, "silence_seconds": null, "cooldown_seconds": 600}, "settings": {}, "overrides": {"shards": [{"shard": "78819cf9-4cd0-5f4e-a940-36ad1c1b7996", "replicas": 1}]}, "placement": {"spread": ["zone", "host"], "strict": false, "primaries": null}, "credentials": {"admin": null, "former": null, "sentinel": null, "replication": null}, "replicas_per_shard": 0}', '{"mode": "cluster", "shards": [[{"id": "78819cf9-4cd0-5f4e-a940-36ad1c1b7996", "index": 0, "members": ["127.0.0.1:11014", "127.0.0.1:11017"]}, "0-4095"], [{"id": "1b79e65b-aef2-5458-ba9f-41e788a24256", "index": 1, "members": ["127.0.0.1:11015"]}, "5461-9556"], [{"id": "7489ffb0-1b8d-5bbe-84bd-49db64670e03", "index": 2, "members": ["127.0.0.1:11016"]}, "10922-15017"], [{"id": "605839e5-1327-5b88-a500-5f0def050559", "index": 3, "members": ["127.0.0.1:11018"]}, "4096-5460,9557-10921,15018-16383"]]}'),
	('01a2fe91-4f6a-702c-9adf-5b6433b8920d', '{"tls": null, "mode": "cluster", "nodes": [{"zone": "a", "address": "127.0.0.1:11014"}, {"zone": "b", "address": "127.0.0.1:11015"}, {"zone": "c", "address": "127.0.0.1:11016"}, {"zone": "a", "address": "127.0.0.1:11017"}], "users": null, "shards": 3, "failover": {"mode": "shadow", "assist": null, "grace_seconds": 1, "silence_seconds": null, "cooldown_seconds": 600}, "settings": {}, "overrides": {"shards": [{"shard": "78819cf9-4cd0-5f4e-a940-36ad1c1b7996", "replicas": 1}]}, "placement": {"spread": ["zone", "host"], "strict": false, "primaries": null}, "credentials": {"admin": null, "former": null, "sentinel": null, "replication": null}, "replicas_per_shard": 0}', '{"mode": "cluster", "shards": [[{"id": "78819cf9-4cd0-5f4e-a940-36ad1c1b7996", "index": 0, "members": ["127.0.0.1:11014", "127.0.0.1:11017"]}, "0-5460,9557"], [{"id": "1b79e65b-aef2-5458-ba9f-41e788a24256", "index": 1, "members": ["127.0.0.1:11015"]}, "5461-9556,9558-10921,15018"], [{"id": "7489ffb0-1b8d-5bbe-84bd-49db64670e03", "index": 2, "members": ["127.0.0.1:11016"]}, "10922-15017,15019-16383"]]}'),
	('01a2fe91-50fc-756d-9fde-0f2d1730baf1', '{"tls": null, "mode": "cluster", "nodes": [{"zone": "a", "address": "127.0.0.1:11014"}, {"zone": "b", "address": "127.0.0.1:11015"}, {"zone": "c", "address": "127.0.0.1:11016"}, {"zone": "a", "address": "127.0.0.1:11017"}, {"zone": "b", "address": "127.0.0.1:11018"}], "users": null, "shards": 4, "failover": {"mode": "shadow", "assist": null, "grace_seconds": 1, "silence_seconds": null, "cooldown_seconds": 600}, "settings": {}, "overrides": {"shards": [{"shard": "78819cf9-4cd0-5f4e-a940-36ad1c1b7996", "replicas": 1}]}, "placement": {"spread": ["zone", "host"], "strict": false, "primaries": null}, "credentials": {"admin": null, "former": null, "sentinel": null, "replication": null}, "replicas_per_shard": 0}', '{"mode": "cluster", "shards": [[{"id": "78819cf9-4cd0-5f4e-a940-36ad1c1b7996", "index": 0, "members": ["127.0.0.1:11014", "127.0.0.1:11017"]}, "0-4095,8738-9556,14199-15017,15565-16383"], [{"id": "1b79e65b-aef2-5458-ba9f-41e788a24256", "index": 1, "members": ["127.0.0.1:11015"]}, "5461-8737"], [{"id": "7489ffb0-1b8d-5bbe-84bd-49db64670e03", "index": 2, "members": ["127.0.0.1:11016"]}, "10922-14198"], [{"id": "605839e5-1327-5b88-a500-5f0def050559", "index": 3, "members": ["127.0.0.1:11018"]}, "4096-5460,9557-10921,15018-15564"]]}'),
	('01a2fe91-5bdd-725c-a333-8ea1a63bf7bc', '{"tls": null, "mode": "replication", "nodes": [{"zone": "a", "address": "127.0.0.1:11019"}], "users": null, "failover": {"mode": "auto", "assist": null, "grace_seconds": 1, "silence_seconds": null, "cooldown_seconds": 600}, "replicas": 0, "settings": {"maxmemory": "64mb"}, "placement": {"spread": ["zone", "host"], "strict": false, "primaries": null}, "credentials": {"admin": "sessions", "former": null, "sentinel": null, "replication": "sessions"}, "master_name": null}', '{"mode": "replication", "shard": {"id": "af445b95-24da-530d-a2f2-313744fc1796", "index": 0, "members": ["127.0.0.1:11019"]}}'),
	('01a2fe91-5769-76e9-bb0a-000a76cc9513', '{"tls": null, "mode": "replication", "nodes": [{"zone": "a", "address": "127.0.0.1:11019"}, {"zone": "b", "address": "127.0.0.1:11020"}], "users": null, "failover": {"mode": "auto", "assist": null, "grace_seconds": 1, "silence_seconds": null, "cooldown_seconds": 600}, "replicas": 1, "settings": {"maxmemory": "64mb"}, "placement": {"spread": ["zone", "host"], "strict": false, "primaries": null}, "credentials": {"admin": "sessions", "former": null, "sentinel": null, "replication": "sessions"}, "master_name": null}', '{"mode": "replication", "shard": {"id": "af445b95-24da-530d-a2f2-313744fc1796", "index": 0, "members": ["127.0.0.1:11019", "127.0.0.1:11020"]}}'),
	('01a2fe91-5a0b-7138-9d32-0b9efac139d8', '{"tls": null, "mode": "replication", "nodes": [{"zone": "a", "address": "127.0.0.1:11019"}, {"zone": "b", "address": "127.0.0.1:11020"}], "users": null, "failover": {"mode": "auto", "assist": null, "grace_seconds": 1, "silence_seconds": null, "cooldown_seconds": 600}, "replicas": 1, "settings": {}, "placement": {"spread": ["zone", "host"], "strict": false, "primaries": null}, "credentials": {"admin": "sessions", "former": null, "sentinel": null, "replication": "sessions"}, "master_name": null}', '{"mode": "replication", "shard": {"id": "af445b95-24da-530d-a2f2-313744fc1796", "index": 0, "members": ["127.0.0.1:11019", "127.0.0.1:11020"]}}'),
	('01a2fe91-60d3-734d-b2fa-fbaae4dc56c2', '{"tls": null, "mode": "replication", "nodes": [{"zone": "a", "address": "127.0.0.1:11019"}, {"zone": "b", "address": "127.0.0.1:11020"}], "users": null, "failover": {"mode": "auto", "assist": null, "grace_seconds": 1, "silence_seconds": null, "cooldown_seconds": 600}, "replicas": 1, "settings": {"maxmemory": "64mb"}, "placement": {"spread": ["zone", "host"], "strict": false, "primaries": null}, "credentials": {"admin": "sessions", "former": null, "sentinel": null, "replication": "sessions"}, "master_name": null}', '{"mode": "replication", "shard": {"id": "af445b95-24da-530d-a2f2-313744fc1796", "index": 0, "members": ["127.0.0.1:11019", "127.0.0.1:11020"]}}'),
	('01a2fe91-aa36-766c-98db-eb2ddb7303d1', '{"tls": null, "mode": "cluster", "nodes": [{"zone": "b", "address": "127.0.0.1:11015"}, {"zone": "c", "address": "127.0.0.1:11016"}, {"zone": "a", "address": "127.0.0.1:11017"}, {"zone": "b", "address": "127.0.0.1:11018"}], "users": null, "shards": 4, "failover": {"mode": "shadow", "assist": null, "grace_seconds": 1, "silence_seconds": null, "cooldown_seconds": 600}, "settings": {}, "placement": {"spread": ["zone", "host"], "strict": false, "primaries": null}, "credentials": {"admin": null, "former": null, "sentinel": null, "replication": null}, "replicas_per_shard": 0}', '{"mode": "cluster", "shards": [[{"id": "78819cf9-4cd0-5f4e-a940-36ad1c1b7996", "index": 0, "members": ["127.0.0.1:11017"]}, "0-4095"], [{"id": "1b79e65b-aef2-5458-ba9f-41e788a24256", "index": 1, "members": ["127.0.0.1:11015"]}, "5461-9556"], [{"id": "7489ffb0-1b8d-5bbe-84bd-49db64670e03", "index": 2, "members": ["127.0.0.1:11016"]}, "10922-15017"], [{"id": "605839e5-1327-5b88-a500-5f0def050559", "index": 3, "members": ["127.0.0.1:11018"]}, "4096-5460,9557-10921,15018-16383"]]}'),
	('01a2fe91-5b00-773b-a47c-dc3c9a01cee7', '{"tls": null, "mode": "replication", "nodes": [{"zone": "a", "address": "127.0.0.1:11019"}, {"zone": "c", "address": "127.0.0.1:11021"}], "users": null, "failover": {"mode": "auto", "assist": null, "grace_seconds": 1, "silence_seconds": null, "cooldown_seconds": 600}, "replicas": 1, "settings": {"maxmemory": "64mb"}, "placement": {"spread": ["zone", "host"], "strict": false, "primaries": null}, "credentials": {"admin": "sessions", "former": null, "sentinel": null, "replication": "sessions"}, "master_name": null}', '{"mode": "replication", "shard": {"id": "af445b95-24da-530d-a2f2-313744fc1796", "index": 0, "members": ["127.0.0.1:11019", "127.0.0.1:11021"]}}'),
	('01a2fe91-5d72-7076-aa36-1df3941667cc', '{"tls": null, "mode": "replication", "nodes": [{"zone": "a", "address": "127.0.0.1:11019"}, {"zone": "b", "address": "127.0.0.1:11020"}], "users": null, "failover": {"mode": "auto", "assist": null, "grace_seconds": 1, "silence_seconds": null, "cooldown_seconds": 600}, "replicas": 1, "settings": {"maxmemory": "64mb"}, "placement": {"spread": ["zone", "host"], "strict": false, "primaries": null}, "credentials": {"admin": "sessions", "former": null, "sentinel": null, "replication": "sessions"}, "master_name": null}', '{"mode": "gone"}'),
	('01a2fe91-5f46-773c-bb93-c7c0ef7e4110', '{"tls": null, "mode": "replication", "nodes": [{"zone": "a", "address": "127.0.0.1:11019"}, {"zone": "b", "address": "127.0.0.1:11020"}], "users": null, "failover": {"mode": "auto", "assist": null, "grace_seconds": 1, "silence_seconds": null, "cooldown_seconds": 600}, "replicas": 1, "settings": {"maxmemory": "64mb"}, "overrides": {"drained": ["127.0.0.1:11020"]}, "placement": {"spread": ["zone", "host"], "strict": false, "primaries": null}, "credentials": {"admin": "sessions", "former": null, "sentinel": null, "replication": "sessions"}, "master_name": null}', '{"mode": "replication", "shard": {"id": "af445b95-24da-530d-a2f2-313744fc1796", "index": 0, "members": ["127.0.0.1:11019", "127.0.0.1:11020"]}}'),
	('01a2fe91-7cc1-76dd-8cc7-c4c79a543182', '{"tls": null, "mode": "sentinel", "nodes": [{"zone": "a", "address": "127.0.0.1:11022"}, {"zone": "b", "address": "127.0.0.1:11023"}], "users": null, "quorum": null, "failover": {"mode": "shadow", "assist": null, "grace_seconds": 1, "silence_seconds": null, "cooldown_seconds": 600}, "replicas": 1, "settings": {"maxmemory-samples": "7"}, "placement": {"spread": ["zone", "host"], "strict": false, "primaries": null}, "sentinels": [{"zone": "a", "address": "127.0.0.1:11024"}, {"zone": "b", "address": "127.0.0.1:11025"}, {"zone": "c", "address": "127.0.0.1:11026"}], "credentials": {"admin": null, "former": null, "sentinel": null, "replication": null}, "master_name": "queue", "down_after_ms": 1000, "parallel_syncs": null, "failover_timeout_ms": null}', '{"mode": "sentinel", "shard": {"id": "226e15a7-cbe7-57bd-92e3-51835eece035", "index": 0, "members": ["127.0.0.1:11022", "127.0.0.1:11023"]}, "sentinels": ["127.0.0.1:11024", "127.0.0.1:11025", "127.0.0.1:11026"]}'),
	('01a2fe91-95d8-71c2-ab48-2b041a017fbf', '{"tls": null, "mode": "replication", "nodes": [{"zone": "a", "address": "127.0.0.1:11029"}], "users": null, "source": {"topology": "ledger"}, "failover": {"mode": "shadow", "assist": null, "grace_seconds": 1, "silence_seconds": null, "cooldown_seconds": 600}, "replicas": 0, "settings": {}, "placement": {"spread": ["zone", "host"], "strict": false, "primaries": null}, "credentials": {"admin": null, "former": null, "sentinel": null, "replication": null}, "master_name": null}', '{"mode": "replication", "shard": {"id": "c12aa84d-94af-55d1-8d2f-ab48a705ba19", "index": 0, "members": ["127.0.0.1:11029"]}}'),
	('01a2fe91-a377-76dc-8ed9-adc7417499ed', '{"tls": null, "mode": "replication", "pool": "shared", "size": "64mb", "nodes": [{"zone": "a", "address": "127.0.0.1:11030"}, {"zone": "b", "address": "127.0.0.1:11031"}], "users": [{"rules": "~* &* +@read +@connection +@transaction +@write +@pubsub +@scripting -@dangerous +info +role +time +cluster|slots +cluster|shards +cluster|nodes +cluster|info", "credential": "tenant-app-a2238a12"}], "failover": {"mode": "auto", "assist": null, "grace_seconds": 1, "silence_seconds": null, "cooldown_seconds": 600}, "replicas": 1, "settings": {"maxmemory": "64mb", "appendonly": "yes", "maxmemory-policy": "noeviction", "repl-backlog-size": "2mb"}, "placement": {"spread": ["zone", "host"], "strict": false, "primaries": null}, "credentials": {"admin": "tenant-default-ce808e49", "former": null, "sentinel": null, "replication": "tenant-default-ce808e49"}, "master_name": null}', '{"mode": "replication", "shard": {"id": "26e9169a-3379-54dd-953c-bd1f2c6ecee5", "index": 0, "members": ["127.0.0.1:11030", "127.0.0.1:11031"]}}'),
	('01a2fe91-7944-71a6-aaa5-88aae70b79eb', '{"tls": null, "mode": "sentinel", "nodes": [{"zone": "a", "address": "127.0.0.1:11022"}, {"zone": "b", "address": "127.0.0.1:11023"}], "users": null, "quorum": null, "failover": {"mode": "shadow", "assist": null, "grace_seconds": 1, "silence_seconds": null, "cooldown_seconds": 600}, "replicas": 1, "settings": {}, "placement": {"spread": ["zone", "host"], "strict": false, "primaries": null}, "sentinels": [{"zone": "a", "address": "127.0.0.1:11024"}, {"zone": "b", "address": "127.0.0.1:11025"}, {"zone": "c", "address": "127.0.0.1:11026"}, {"zone": "a", "address": "127.0.0.1:11027"}], "credentials": {"admin": null, "former": null, "sentinel": null, "replication": null}, "master_name": "queue", "down_after_ms": 1000, "parallel_syncs": null, "failover_timeout_ms": null}', '{"mode": "sentinel", "shard": {"id": "226e15a7-cbe7-57bd-92e3-51835eece035", "index": 0, "members": ["127.0.0.1:11022", "127.0.0.1:11023"]}, "sentinels": ["127.0.0.1:11024", "127.0.0.1:11025", "127.0.0.1:11026", "127.0.0.1:11027"]}'),
	('01a2fe91-79e9-72b4-9f07-bce139830198', '{"tls": null, "mode": "sentinel", "nodes": [{"zone": "a", "address": "127.0.0.1:11022"}, {"zone": "b", "address": "127.0.0.1:11023"}], "users": null, "quorum": null, "failover": {"mode": "shadow", "assist": null, "grace_seconds": 1, "silence_seconds": null, "cooldown_seconds": 600}, "replicas": 1, "settings": {}, "placement": {"spread": ["zone", "host"], "strict": false, "primaries": null}, "sentinels": [{"zone": "a", "address": "127.0.0.1:11024"}, {"zone": "b", "address": "127.0.0.1:11025"}], "credentials": {"admin": null, "former": null, "sentinel": null, "replication": null}, "master_name": "queue", "down_after_ms": 1000, "parallel_syncs": null, "failover_timeout_ms": null}', '{"mode": "sentinel", "shard": {"id": "226e15a7-cbe7-57bd-92e3-51835eece035", "index": 0, "members": ["127.0.0.1:11022", "127.0.0.1:11023"]}, "sentinels": ["127.0.0.1:11024", "127.0.0.1:11025"]}'),
	('01a2fe91-ab90-7168-80ad-2eecf136f68f', '{"tls": null, "mode": "replication", "nodes": [{"zone": "a", "address": "127.0.0.1:11019"}, {"zone": "b", "address": "127.0.0.1:11020"}, {"zone": "c", "address": "127.0.0.1:11021"}], "users": null, "failover": {"mode": "auto", "assist": null, "grace_seconds": 1, "silence_seconds": null, "cooldown_seconds": 600}, "replicas": 2, "settings": {"maxmemory": "64mb"}, "overrides": {"drained": ["127.0.0.1:11020"]}, "placement": {"spread": ["zone", "host"], "strict": false, "primaries": null}, "credentials": {"admin": "sessions", "former": null, "sentinel": null, "replication": "sessions"}, "master_name": null}', '{"mode": "replication", "shard": {"id": "af445b95-24da-530d-a2f2-313744fc1796", "index": 0, "members": ["127.0.0.1:11019", "127.0.0.1:11020", "127.0.0.1:11021"]}}'),
	('01a2fe91-b38b-757a-af84-410557c0410e', '{"tls": null, "mode": "cluster", "nodes": [{"zone": "b", "address": "127.0.0.1:11015"}, {"zone": "c", "address": "127.0.0.1:11016"}, {"zone": "a", "address": "127.0.0.1:11017"}, {"zone": "b", "address": "127.0.0.1:11018"}], "users": null, "shards": 4, "failover": {"mode": "shadow", "assist": null, "grace_seconds": 1, "silence_seconds": null, "cooldown_seconds": 600}, "settings": {}, "placement": {"spread": ["zone", "host"], "strict": false, "primaries": null}, "credentials": {"admin": null, "former": null, "sentinel": null, "replication": null}, "replicas_per_shard": 0}', '{"mode": "cluster", "shards": [[{"id": "78819cf9-4cd0-5f4e-a940-36ad1c1b7996", "index": 0, "members": ["127.0.0.1:11017"]}, "0-4095"], [{"id": "1b79e65b-aef2-5458-ba9f-41e788a24256", "index": 1, "members": ["127.0.0.1:11015"]}, "5461-9556,14300-14399"], [{"id": "7489ffb0-1b8d-5bbe-84bd-49db64670e03", "index": 2, "members": ["127.0.0.1:11016"]}, "10922-14299,14400-15017"], [{"id": "605839e5-1327-5b88-a500-5f0def050559", "index": 3, "members": ["127.0.0.1:11018"]}, "4096-5460,9557-10921,15018-16383"]]}');


--
-- Data for Name: plans; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.plans VALUES
	('01a2fe90-a533-76f0-a3be-15d9907cea49', '01a2fe90-a526-703f-a5aa-70d7e4a9fb7b', 'retired', '{"kind": "create", "reset_nodes": false}', '{"kind": {"name": "form"}, "apart": [], "users": "align", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "leavers": {}, "unwatch": [], "primaries": {"a2047841-95e9-5a8b-a471-f29ae18973ab": "127.0.0.1:11004"}, "first_primaries": {}, "primary_changes": {}}', 'succeeded', NULL, NULL, 0, 1, '72e835238fd16dcbb096871dc0012ca8cfe5b7a9e74a62a15ae2f812c4c732d2', '{"ids": [], "ceiling": "none"}', '[]', '[{"code": "single_host", "message": "all 2 nodes are on host 127.0.0.1, whose loss takes them all; add nodes on other hosts, or leave host out of placement.spread"}]', NULL, 'admin', NULL, NULL, '2027-01-10 07:47:02.06784+00', '2027-01-10 07:47:02.174436+00', '2027-01-10 07:47:02.321611+00', '{"127.0.0.1:11004": "bbfeae33815d410d", "127.0.0.1:11005": "a2a2a9352c54da0a"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 0.17621253333333334, "at_least": 0.044053133333333334, "expected": 0.08810626666666667, "uncorrected": 0.08810626666666667}}', NULL, '01a2fe90-a406-7570-af7d-9ade64ddf617'),
	('01a2fe90-def9-76cc-94ba-84729a29d89e', '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', '{"kind": "create", "reset_nodes": false}', '{"kind": {"name": "form"}, "apart": [], "users": "align", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "leavers": {}, "unwatch": [], "primaries": {"ff697a83-a00f-5e30-a2c8-75a7fcbc88e3": "127.0.0.1:11006"}, "first_primaries": {}, "primary_changes": {}}', 'succeeded', NULL, NULL, 0, 1, '5817b912071edb4649b28bb9d236263b01f5ed707a45f1b31da64b92bae84b6a', '{"ids": [], "ceiling": "none"}', '[]', '[{"code": "single_host", "message": "all 2 nodes are on host 127.0.0.1, whose loss takes them all; add nodes on other hosts, or leave host out of placement.spread"}]', NULL, 'admin', NULL, NULL, '2027-01-10 07:47:16.857988+00', '2027-01-10 07:47:16.918682+00', '2027-01-10 07:47:17.104158+00', '{"127.0.0.1:11006": "a2167e21c49cb5d8", "127.0.0.1:11007": "7017a37a2f510c36"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 0.21221306666666667, "at_least": 0.05305326666666667, "expected": 0.10610653333333334, "uncorrected": 0.10610653333333334}}', NULL, '01a2fe90-a406-7570-af7d-9ade64ddf617'),
	('01a2fe90-ecfa-70b7-b89e-91c0c9fa2463', '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', '{"kind": "repair"}', '{"kind": {"name": "hold_back", "with": "127.0.0.1:11007"}, "apart": [], "users": "add", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "leavers": {}, "unwatch": [], "primaries": {}, "unattended": true, "first_primaries": {}, "primary_changes": {}}', 'succeeded', NULL, NULL, 3, 3, '352b462d6a85608f1309d5d73c859a67b36a3206a9000d1d07d1a3edebdc0f88', '{"ids": [], "ceiling": "none"}', '[]', '[]', NULL, 'reeve', '127.0.0.1:11007 has the keys that its primary has lost in a restart', NULL, '2027-01-10 07:47:20.443075+00', '2027-01-10 07:47:20.513029+00', '2027-01-10 07:47:20.649973+00', '{"127.0.0.1:11006": "5e5932bb465544e9", "127.0.0.1:11007": "37c2fdc49609b446"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 0.10799999999999998, "at_least": 0.026999999999999996, "expected": 0.05399999999999999, "uncorrected": 0.05399999999999999}}', NULL, NULL),
	('01a2fe90-f043-7077-bb84-6456896edcb8', '01a2fe90-f039-753a-abf3-69a746cd8e6e', 'legacy', '{"kind": "create", "reset_nodes": false}', '{"kind": {"name": "form"}, "apart": [], "users": "align", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "leavers": {}, "unwatch": [], "primaries": {"40b4d05d-31f2-506c-a4ee-6e5cf10d8632": "127.0.0.1:11011"}, "first_primaries": {}, "primary_changes": {}}', 'succeeded', NULL, NULL, 0, 1, 'b1148668f3fdf2b423e95116da6d481c6cf852d627d9fd11d1db99656e908164', '{"ids": [], "ceiling": "none"}', '[]', '[{"code": "single_host", "message": "all 2 nodes are on host 127.0.0.1, whose loss takes them all; add nodes on other hosts, or leave host out of placement.spread"}]', NULL, 'admin', NULL, NULL, '2027-01-10 07:47:21.284176+00', '2027-01-10 07:47:21.395019+00', '2027-01-10 07:47:21.586177+00', '{"127.0.0.1:11011": "76b7ed86395f4808", "127.0.0.1:11012": "a447d5ae752bee14"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 0.24508826640898013, "at_least": 0.06127206660224503, "expected": 0.12254413320449006, "uncorrected": 0.07010466666666666}}', NULL, '01a2fe90-a406-7570-af7d-9ade64ddf617'),
	('01a2fe90-f1eb-73f6-81fe-ac0b462c274a', '01a2fe90-f039-753a-abf3-69a746cd8e6e', 'legacy', '{"kind": "add_replica", "node": {"zone": "c", "address": "127.0.0.1:11013"}}', '{"kind": {"name": "converge"}, "apart": [], "users": "add", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "joining": ["127.0.0.1:11013"], "leavers": {}, "unwatch": [], "primaries": {}, "first_primaries": {}, "primary_changes": {}}', 'proposed', NULL, NULL, 1, 2, '40f6251fec06e7d92b0258466f1eaab76003c3d6f269f9284d8d4327c1a1146d', '{"ids": [], "ceiling": "outage"}', '[]', '[{"code": "shard_on_one_host", "message": "all members of shard 0 are on one host: the shard is lost with it"}]', NULL, 'admin', NULL, NULL, '2027-01-10 07:47:21.708005+00', NULL, NULL, '{"127.0.0.1:11011": "76b7ed86395f4808", "127.0.0.1:11012": "e2ba8431973ba661", "127.0.0.1:11013": "1d0669ab9ea4073b"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 0.1536976, "at_least": 0.0384244, "expected": 0.0768488, "uncorrected": 0.0768488}}', NULL, '01a2fe90-a406-7570-af7d-9ade64ddf617'),
	('01a2fe91-5f46-773c-bb93-c7c0ef7e4110', '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', '{"kind": "drain", "zone": "b"}', '{"kind": {"name": "change_primaries"}, "apart": [], "users": "add", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "leavers": {}, "unwatch": [], "primaries": {}, "first_primaries": {}, "primary_changes": {}, "unchanged_limits": ["maxmemory"]}', 'succeeded', NULL, NULL, 2, 3, '257fbd5d49bb564c9a12e63d59632b5785d0c79fa05d77a91c49b23e4d5968d5', '{"ids": [], "ceiling": "outage"}', '[]', '[{"code": "no_replica_outside", "message": "while the drained nodes are away, 127.0.0.1:11019 is the only working member of shard 0: nobody takes over from it"}]', NULL, 'admin', NULL, NULL, '2027-01-10 07:47:49.705262+00', '2027-01-10 07:47:49.828752+00', '2027-01-10 07:47:49.891282+00', '{"127.0.0.1:11019": "7e78fc00f0c4391f", "127.0.0.1:11020": "1e63c309a61c98fa"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 0.036, "at_least": 0.009, "expected": 0.018, "uncorrected": 0.018}}', NULL, '01a2fe90-a406-7570-af7d-9ade64ddf617'),
	('01a2fe90-ecfd-736b-9846-5b76bf2b2efe', '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', '{"kind": "repair"}', '{"kind": {"name": "converge"}, "apart": [], "users": "align", "moving": {"big": [], "closes_foreign": true, "max_latency_ms": 5}, "resets": {}, "leavers": {}, "unwatch": [], "primaries": {}, "first_primaries": {}, "primary_changes": {}}', 'proposed', NULL, NULL, 3, 3, '352b462d6a85608f1309d5d73c859a67b36a3206a9000d1d07d1a3edebdc0f88', '{"ids": [], "ceiling": "outage"}', '[]', '[]', NULL, 'admin', NULL, NULL, '2027-01-10 07:47:20.445528+00', NULL, NULL, '{"127.0.0.1:11006": "5e5932bb465544e9", "127.0.0.1:11007": "37c2fdc49609b446"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 0.072, "at_least": 0.018, "expected": 0.036, "uncorrected": 0.036}}', NULL, '01a2fe90-a406-7570-af7d-9ade64ddf617'),
	('01a2fe90-e044-7494-91f4-23fc3b2bfba7', '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', '{"kind": "replace_spec", "spec": {"tls": null, "mode": "replication", "nodes": [{"zone": "a", "address": "127.0.0.1:11006"}, {"zone": "b", "address": "127.0.0.1:11007"}], "users": null, "failover": {"mode": "shadow", "assist": null, "grace_seconds": 1, "silence_seconds": null, "cooldown_seconds": 600}, "replicas": 1, "settings": {"maxmemory-policy": "nonsense"}, "placement": {"spread": ["zone", "host"], "strict": false, "primaries": null}, "credentials": {"admin": null, "former": null, "sentinel": null, "replication": null}, "master_name": null}}', '{"kind": {"name": "converge"}, "apart": [], "users": "add", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "leavers": {}, "unwatch": [], "primaries": {}, "first_primaries": {}, "primary_changes": {}}', 'failed', NULL, NULL, 1, 2, '283a140c4c302c878b7edb0588073bedde1414ae2c96be6bda0e091c4abee105', '{"ids": [], "ceiling": "none"}', '[]', '[]', NULL, 'admin', NULL, '{"code": "rejected", "node": "127.0.0.1:11006", "message": "ERR CONFIG SET failed (possibly related to argument ''maxmemory-policy'') - argument(s) must be one of the following: volatile-lru, volatile-lfu, volatile-random, volatile-ttl, allkeys-lru, allkeys-lfu, allkeys-random, noeviction", "recovery": "The servers do not take this value, so a retry cannot help, and other plans fail on it too. Set a value that they take (apply_settings), or revert to the version before it."}', '2027-01-10 07:47:17.188734+00', '2027-01-10 07:47:17.226097+00', '2027-01-10 07:47:17.340761+00', '{"127.0.0.1:11006": "a2167e21c49cb5d8", "127.0.0.1:11007": "3e9bffe07242b534"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 0.10799999999999998, "at_least": 0.026999999999999996, "expected": 0.05399999999999999, "uncorrected": 0.05399999999999999}}', NULL, '01a2fe90-a406-7570-af7d-9ade64ddf617'),
	('01a2fe90-e122-76b6-bd25-356fd4cea131', '01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', '{"kind": "accept_drift"}', '{"kind": {"name": "converge"}, "apart": [], "users": "add", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "leavers": {}, "unwatch": [], "primaries": {}, "first_primaries": {}, "primary_changes": {}}', 'proposed', NULL, NULL, 3, 3, '283a140c4c302c878b7edb0588073bedde1414ae2c96be6bda0e091c4abee105', '{"ids": [], "ceiling": "outage"}', '[]', '[]', NULL, 'admin', NULL, NULL, '2027-01-10 07:47:17.410884+00', NULL, NULL, '{"127.0.0.1:11006": "a2167e21c49cb5d8", "127.0.0.1:11007": "3e9bffe07242b534"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 0.036, "at_least": 0.009, "expected": 0.018, "uncorrected": 0.018}}', NULL, '01a2fe90-a406-7570-af7d-9ade64ddf617'),
	('01a2fe90-ee6f-74ab-a3ce-292e34fd474f', '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', '{"kind": "create", "reset_nodes": false}', '{"kind": {"name": "form"}, "apart": [], "users": "align", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "leavers": {}, "unwatch": [], "primaries": {"95457cd4-6447-5a94-9aae-dd850a0f2551": "127.0.0.1:11008"}, "first_primaries": {}, "primary_changes": {}}', 'succeeded', NULL, NULL, 0, 1, 'f8b6d7fbfb6d4277fa8488a0e1e1056e8331b98364d54be4248baf353131d98b', '{"ids": [], "ceiling": "none"}', '[]', '[{"code": "single_host", "message": "all 3 nodes are on host 127.0.0.1, whose loss takes them all; add nodes on other hosts, or leave host out of placement.spread"}]', NULL, 'admin', NULL, NULL, '2027-01-10 07:47:20.815622+00', '2027-01-10 07:47:20.926376+00', '2027-01-10 07:47:21.19545+00', '{"127.0.0.1:11008": "1f1584e4c69065fc", "127.0.0.1:11009": "0401cbcabc42b672", "127.0.0.1:11010": "94cb4601b1e4798d"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 0.23959069793290358, "at_least": 0.059897674483225895, "expected": 0.11979534896645179, "uncorrected": 0.07010573333333334}}', NULL, '01a2fe90-a406-7570-af7d-9ade64ddf617'),
	('01a2fe90-f24f-72fc-a611-c51a4797cb76', '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', '{"how": "hand_over", "kind": "drill"}', '{"kind": {"name": "drill", "with": {"kind": "hand_over", "shard": "95457cd4-6447-5a94-9aae-dd850a0f2551", "run_id": "3a8ed42de4647156440c568dbeb2e3ab7424318b", "primary": "127.0.0.1:11008", "foretold": {"at_most": 20, "at_least": 5}}}, "apart": [], "users": "add", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "leavers": {}, "unwatch": [], "primaries": {}, "first_primaries": {}, "primary_changes": {"95457cd4-6447-5a94-9aae-dd850a0f2551": {"to": "127.0.0.1:11009", "from": "127.0.0.1:11008", "slots": "", "method": "graceful", "from_id": "3a8ed42de4647156440c568dbeb2e3ab7424318b", "expected_ms": 10}}}', 'succeeded', NULL, NULL, 1, 1, '4c3017c97e30dac90e21d59c2a784a86290a8f158c1ecf820d9c05378623e7ec', '{"ids": [], "ceiling": "outage"}', '[{"id": "write_pause:127.0.0.1:11008", "why": "writes wait until 127.0.0.1:11009 has what 127.0.0.1:11008 has", "kind": "write_pause", "step": "hand_over:127.0.0.1:11009", "expected_ms": 10}]', '[]', NULL, 'admin', NULL, NULL, '2027-01-10 07:47:21.808284+00', '2027-01-10 07:47:21.893374+00', '2027-01-10 07:47:22.196797+00', '{"127.0.0.1:11008": "1f1584e4c69065fc", "127.0.0.1:11009": "a26b0348bb53045a", "127.0.0.1:11010": "51e6299e090ac8d9"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 0.144, "at_least": 0.036, "expected": 0.072, "uncorrected": 0.072}}', NULL, '01a2fe90-a406-7570-af7d-9ade64ddf617'),
	('01a2fe91-2c7d-7392-97d9-169dd3f8b40f', '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', '{"kind": "create", "reset_nodes": false}', '{"kind": {"name": "form"}, "apart": [], "users": "align", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "leavers": {}, "unwatch": [], "primaries": {"1b79e65b-aef2-5458-ba9f-41e788a24256": "127.0.0.1:11015", "7489ffb0-1b8d-5bbe-84bd-49db64670e03": "127.0.0.1:11016", "78819cf9-4cd0-5f4e-a940-36ad1c1b7996": "127.0.0.1:11014"}, "first_primaries": {}, "primary_changes": {}}', 'succeeded', NULL, NULL, 0, 1, 'b3727720548324556d50307638d5e5598cedec465d855588f3d6bb5cafc5fa4d', '{"ids": [], "ceiling": "none"}', '[]', '[{"code": "single_host", "message": "all 3 nodes are on host 127.0.0.1, whose loss takes them all; add nodes on other hosts, or leave host out of placement.spread"}, {"code": "no_replica", "message": "the loss of any node is the loss of its data: ask for replicas_per_shard 1 or more, or add replicas later (add_replica)"}]', NULL, 'admin', NULL, NULL, '2027-01-10 07:47:36.703138+00', '2027-01-10 07:47:36.877138+00', '2027-01-10 07:47:38.737325+00', '{"127.0.0.1:11014": "bc6d7ce36e054b4e", "127.0.0.1:11015": "0c29fba445d99060", "127.0.0.1:11016": "91da8a2657fa553e"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 16384, "seconds": null, "duration": {"at_most": 4.715999999999998, "at_least": 1.1789999999999996, "expected": 2.357999999999999, "uncorrected": 2.357999999999999}}', NULL, '01a2fe90-a406-7570-af7d-9ade64ddf617'),
	('01a2fe91-3866-74b3-b06d-e509a4511806', '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', '{"kind": "add_replica", "node": {"zone": "a", "address": "127.0.0.1:11017"}, "shard": "0"}', '{"kind": {"name": "converge"}, "apart": [], "users": "add", "moving": {"big": [], "may_copy": true, "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "joining": ["127.0.0.1:11017"], "leavers": {}, "unwatch": [], "primaries": {}, "first_primaries": {}, "primary_changes": {}}', 'succeeded', NULL, NULL, 1, 2, '8684fd2b5553b241b1e916bf8a070eadb060674867abf2ef9637bee53f20e464', '{"ids": [], "ceiling": "outage"}', '[]', '[{"code": "shard_in_one_zone", "message": "all members of shard 0 are in one zone: the shard is lost with it"}, {"code": "shard_on_one_host", "message": "all members of shard 0 are on one host: the shard is lost with it"}]', NULL, 'admin', NULL, NULL, '2027-01-10 07:47:39.751005+00', '2027-01-10 07:47:40.013638+00', '2027-01-10 07:47:40.650281+00', '{"127.0.0.1:11014": "8e024a1282b59163", "127.0.0.1:11015": "3971d66b2a0abdc8", "127.0.0.1:11016": "e182cb177f6c09a3", "127.0.0.1:11017": "f7129e63fb84bbb0"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 1.2159909333333334, "at_least": 0.30399773333333335, "expected": 0.6079954666666667, "uncorrected": 0.6079954666666667}}', NULL, '01a2fe90-a406-7570-af7d-9ade64ddf617'),
	('01a2fe90-fd54-738f-8947-4c7446ca1f13', '01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', '{"to": "127.0.0.1:11008", "kind": "failover", "shard": "95457cd4-6447-5a94-9aae-dd850a0f2551", "method": "force"}', '{"kind": {"name": "replace_gone_primary"}, "apart": [], "users": "add", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "leavers": {}, "unwatch": [], "primaries": {}, "first_primaries": {}, "primary_changes": {"95457cd4-6447-5a94-9aae-dd850a0f2551": {"to": "127.0.0.1:11008", "from": "127.0.0.1:11009", "slots": "", "method": "force", "from_id": "", "to_run_id": "3a8ed42de4647156440c568dbeb2e3ab7424318b", "expected_ms": null}}}', 'succeeded', NULL, NULL, 1, 1, 'eda9bf3eae726131be2ca344d176287cb2d7953cc7b3b8fb5687db4b1d423988', '{"ids": ["lost_writes:127.0.0.1:11009"], "ceiling": "outage"}', '[{"id": "lost_writes:127.0.0.1:11009", "why": "writes that 127.0.0.1:11009 took and 127.0.0.1:11008 does not have are lost; so are those that it takes until it is demoted, if it only hangs or is cut off", "kind": "data_loss", "step": "hand_over:127.0.0.1:11008", "expected_ms": null}]', '[{"code": "empty_copy", "message": "127.0.0.1:11008 holds 0 keys, at replication offset 3534: clients will find that, and nothing newer"}, {"code": "not_fenced", "message": "127.0.0.1:11009 does not answer and cannot be told: should it live and be reached by clients, two nodes take writes until Reeve reaches it"}]', NULL, 'reeve', '127.0.0.1:11009 is gone, and 127.0.0.1:11008 is the fittest of its replicas', NULL, '2027-01-10 07:47:24.62918+00', '2027-01-10 07:47:24.770045+00', '2027-01-10 07:47:25.072411+00', '{"127.0.0.1:11008": "f0d4895bcd89c3fa", "127.0.0.1:11009": "silent", "127.0.0.1:11010": "248f8616002163e9"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 0.10799999999999998, "at_least": 0.026999999999999996, "expected": 0.05399999999999999, "uncorrected": 0.05399999999999999}}', NULL, NULL),
	('01a2fe91-52f6-7251-a7c1-40e179f83cb5', '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', '{"kind": "create", "reset_nodes": false}', '{"kind": {"name": "form"}, "apart": [], "users": "align", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "leavers": {}, "unwatch": [], "primaries": {"af445b95-24da-530d-a2f2-313744fc1796": "127.0.0.1:11019"}, "first_primaries": {}, "primary_changes": {}}', 'succeeded', NULL, NULL, 0, 1, '360fca14bfe3297b4311a6b594c364dd93c6dbcb5bfa98d735d6716e6b2ee571', '{"ids": [], "ceiling": "none"}', '[]', '[{"code": "single_host", "message": "all 2 nodes are on host 127.0.0.1, whose loss takes them all; add nodes on other hosts, or leave host out of placement.spread"}]', NULL, 'admin', NULL, NULL, '2027-01-10 07:47:46.551079+00', '2027-01-10 07:47:46.735892+00', '2027-01-10 07:47:47.299517+00', '{"127.0.0.1:11019": "c8ccea7bcf9f5c91", "127.0.0.1:11020": "72b5f0b997b17d57"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 0.3724035531283653, "at_least": 0.09310088828209133, "expected": 0.18620177656418266, "uncorrected": 0.10652173333333334}}', NULL, '01a2fe90-a406-7570-af7d-9ade64ddf617'),
	('01a2fe91-94fd-70ea-8323-d5f0687490ea', '01a2fe91-94f7-731b-8cd5-9a11915331df', 'mirror', '{"kind": "create", "reset_nodes": false}', '{"kind": {"name": "form"}, "apart": [], "users": "align", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "leavers": {}, "unwatch": [], "primaries": {"c12aa84d-94af-55d1-8d2f-ab48a705ba19": "127.0.0.1:11029"}, "first_primaries": {}, "primary_changes": {}}', 'succeeded', NULL, NULL, 0, 1, '6ca87e58eb57f897ce94ee0dffd76b73129aa90260eada7b9de90bf5ca1c9e28', '{"ids": [], "ceiling": "none"}', '[]', '[{"code": "no_replica", "message": "the loss of any node is the loss of its data: ask for replicas 1 or more, or add replicas later (add_replica)"}]', NULL, 'admin', NULL, NULL, '2027-01-10 07:48:03.453668+00', '2027-01-10 07:48:03.515372+00', '2027-01-10 07:48:03.542885+00', '{"127.0.0.1:11029": "2789dedd64bf0bb9"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 0.0981630514373746, "at_least": 0.02454076285934365, "expected": 0.0490815257186873, "uncorrected": 0.018}}', NULL, '01a2fe90-a406-7570-af7d-9ade64ddf617'),
	('01a2fe91-5bdd-725c-a333-8ea1a63bf7bc', '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', '{"kind": "remove_replica", "node": "127.0.0.1:11020"}', '{"kind": {"name": "converge"}, "apart": [], "users": "add", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "leavers": {"127.0.0.1:11020": {"shard": "af445b95-24da-530d-a2f2-313744fc1796", "identity": "df1baea2214e358c18555cfa400349604a9e1942", "unreplicated_shard": 0}}, "unwatch": [], "primaries": {}, "first_primaries": {}, "primary_changes": {}, "unchanged_limits": ["maxmemory"]}', 'proposed', NULL, NULL, 2, 3, '257fbd5d49bb564c9a12e63d59632b5785d0c79fa05d77a91c49b23e4d5968d5', '{"ids": [], "ceiling": "outage"}', '[{"id": "redundancy:shard-0", "why": "127.0.0.1:11020 is the last replica of shard 0: when its primary fails, nobody takes over", "kind": "redundancy_loss", "step": "leave:127.0.0.1:11020", "expected_ms": null}]', '[{"code": "no_replica", "message": "shard 0 has no replica then"}, {"code": "clients_of_leaver", "message": "127.0.0.1:11020 ends as a blank server that refuses writes, and has no keys for whoever still reads there: have clients ask GET …/endpoints, or take it out of their lists first"}]', NULL, 'admin', NULL, NULL, '2027-01-10 07:47:48.830979+00', NULL, NULL, '{"127.0.0.1:11019": "7e78fc00f0c4391f", "127.0.0.1:11020": "1e63c309a61c98fa"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 0.10799999999999998, "at_least": 0.026999999999999996, "expected": 0.05399999999999999, "uncorrected": 0.05399999999999999}}', NULL, '01a2fe90-a406-7570-af7d-9ade64ddf617'),
	('01a2fe91-3e0a-754c-971c-1a1101b26221', '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', '{"kind": "add_shard", "nodes": [{"zone": "b", "address": "127.0.0.1:11018"}], "rebalance": true}', '{"kind": {"name": "converge"}, "apart": [], "users": "add", "moving": {"big": [], "may_copy": true, "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "joining": ["127.0.0.1:11018"], "leavers": {}, "unwatch": [], "primaries": {}, "first_primaries": {"605839e5-1327-5b88-a500-5f0def050559": "127.0.0.1:11018"}, "primary_changes": {}}', 'succeeded', NULL, NULL, 2, 3, '8339f347142b2a9bd4a2847a4a99654410abc15cfa28e083a6443b212678412c', '{"ids": [], "ceiling": "outage"}', '[]', '[{"code": "no_replica", "message": "shard 3 has no replica then"}, {"code": "slots_switch", "message": "slots change owner up to 256 at a time, while the source''s writes wait for some milliseconds. If Reeve dies just then, those slots are unavailable until it or another instance goes on; no key is lost"}]', NULL, 'admin', NULL, NULL, '2027-01-10 07:47:41.201454+00', '2027-01-10 07:47:41.411071+00', '2027-01-10 07:47:44.971093+00', '{"127.0.0.1:11014": "8e024a1282b59163", "127.0.0.1:11015": "3971d66b2a0abdc8", "127.0.0.1:11016": "e182cb177f6c09a3", "127.0.0.1:11017": "2b811c8ed36ac242", "127.0.0.1:11018": "3f14c29162090c02"}', NULL, NULL, '{"keys": 9, "bytes": null, "slots": 4096, "seconds": 0.40969000000000383, "duration": {"at_most": 3.963380000000008, "at_least": 0.990845000000002, "expected": 1.981690000000004, "uncorrected": 1.981690000000004}}', NULL, '01a2fe90-a406-7570-af7d-9ade64ddf617'),
	('01a2fe91-4f6a-702c-9adf-5b6433b8920d', '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', '{"kind": "remove_shard", "shard": "3"}', '{"kind": {"name": "converge"}, "apart": [], "users": "add", "moving": {"big": [], "may_copy": true, "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "leavers": {"127.0.0.1:11018": {"shard": "605839e5-1327-5b88-a500-5f0def050559", "identity": "7aa0bc312bf4dd0f4210d1e178998fdb8159350c", "removed_shard": 3, "unreplicated_shard": null}}, "unwatch": [], "primaries": {}, "first_primaries": {}, "primary_changes": {}}', 'proposed', NULL, NULL, 3, 4, '50379b2757ba63bf3332bbd8180c4a7de535e78a402049953fa581b36c79ddbe', '{"ids": [], "ceiling": "outage"}', '[]', '[{"code": "target_without_replica", "message": "no replica of shard 1 has its data: keys that move there are on one node alone"}, {"code": "target_without_replica", "message": "no replica of shard 2 has its data: keys that move there are on one node alone"}, {"code": "slots_switch", "message": "slots change owner up to 256 at a time, while the source''s writes wait for some milliseconds. If Reeve dies just then, those slots are unavailable until it or another instance goes on; no key is lost"}, {"code": "outdated_slot_map", "message": "127.0.0.1:11018 answers CLUSTERDOWN once it has left, so stop it after this plan. A client that was idle meanwhile keeps failing there unless it refreshes its slot map periodically or on errors: restart such clients"}]', NULL, 'admin', NULL, NULL, '2027-01-10 07:47:45.643689+00', NULL, NULL, '{"127.0.0.1:11014": "07d66e82da22b89e", "127.0.0.1:11015": "89bd5fa0f56a630f", "127.0.0.1:11016": "62a6669b592698a4", "127.0.0.1:11017": "2b811c8ed36ac242", "127.0.0.1:11018": "95eeef9f234a8736"}', NULL, NULL, '{"keys": 9, "bytes": null, "slots": 4096, "seconds": 0.4096900000000038, "duration": {"at_most": 3.514859999999999, "at_least": 0.8787149999999998, "expected": 1.7574299999999996, "uncorrected": 0.5536900000000038}}', NULL, '01a2fe90-a406-7570-af7d-9ade64ddf617'),
	('01a2fe91-50fc-756d-9fde-0f2d1730baf1', '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', '{"by": "slots", "kind": "rebalance", "weights": {"0": 2.0}}', '{"kind": {"name": "converge"}, "apart": [], "users": "add", "moving": {"big": [], "may_copy": true, "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "leavers": {}, "unwatch": [], "primaries": {}, "first_primaries": {}, "primary_changes": {}}', 'proposed', NULL, NULL, 3, 4, '50379b2757ba63bf3332bbd8180c4a7de535e78a402049953fa581b36c79ddbe', '{"ids": [], "ceiling": "outage"}', '[]', '[{"code": "slots_switch", "message": "slots change owner up to 256 at a time, while the source''s writes wait for some milliseconds. If Reeve dies just then, those slots are unavailable until it or another instance goes on; no key is lost"}]', NULL, 'admin', NULL, NULL, '2027-01-10 07:47:46.049311+00', NULL, NULL, '{"127.0.0.1:11014": "07d66e82da22b89e", "127.0.0.1:11015": "89bd5fa0f56a630f", "127.0.0.1:11016": "62a6669b592698a4", "127.0.0.1:11017": "2b811c8ed36ac242", "127.0.0.1:11018": "95eeef9f234a8736"}', NULL, NULL, '{"keys": 7, "bytes": 616, "slots": 2457, "seconds": 0.24577308000000397, "duration": {"at_most": 2.079793699940944, "at_least": 0.519948424985236, "expected": 1.039896849970472, "uncorrected": 0.317773080000004}}', NULL, '01a2fe90-a406-7570-af7d-9ade64ddf617'),
	('01a2fe91-7944-71a6-aaa5-88aae70b79eb', '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', '{"kind": "add_sentinel", "node": {"zone": "a", "address": "127.0.0.1:11027"}}', '{"kind": {"name": "converge"}, "apart": [], "users": "add", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "leavers": {}, "unwatch": [], "primaries": {}, "first_primaries": {}, "primary_changes": {}}', 'proposed', NULL, NULL, 1, 2, '28edf8a5d8884118756155ab16bdb729ec11788050fdc34c2c17a27ba5856dd2', '{"ids": [], "ceiling": "outage"}', '[]', '[{"code": "even_sentinels", "message": "4 Sentinels survive no more failures than 3 would: a failover takes 3 of them"}, {"code": "zone_holds_half_of_sentinels", "message": "zone a holds 2 of the 4 Sentinels: without it the others cannot agree to a failover"}]', NULL, 'admin', NULL, NULL, '2027-01-10 07:47:56.356634+00', NULL, NULL, '{"127.0.0.1:11022": "a2fea7cb803df720", "127.0.0.1:11023": "6be7bae3b8d422aa", "127.0.0.1:11024": "2538e1816f6d7052", "127.0.0.1:11025": "8e90b664338084e9", "127.0.0.1:11026": "6002446a1ceb9fd5", "127.0.0.1:11027": "e2aa55fcae86a4c2"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 16.108000000000004, "at_least": 4.027000000000001, "expected": 8.054000000000002, "uncorrected": 8.054000000000002}}', NULL, '01a2fe90-a406-7570-af7d-9ade64ddf617'),
	('01a2fe91-79e9-72b4-9f07-bce139830198', '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', '{"kind": "remove_sentinel", "node": "127.0.0.1:11026"}', '{"kind": {"name": "converge"}, "apart": [], "users": "add", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "leavers": {}, "unwatch": ["127.0.0.1:11026"], "primaries": {}, "first_primaries": {}, "primary_changes": {}}', 'proposed', NULL, NULL, 1, 2, '9c53cf80a0d70a91e104eb2c406662f6bacf8086a342e2266555a9f00d78428d', '{"ids": [], "ceiling": "outage"}', '[]', '[{"code": "few_sentinels", "message": "with 2 Sentinels none may fail: a failover takes 2 of them; have 3 or more"}]', NULL, 'admin', NULL, NULL, '2027-01-10 07:47:56.522175+00', NULL, NULL, '{"127.0.0.1:11022": "a2fea7cb803df720", "127.0.0.1:11023": "6be7bae3b8d422aa", "127.0.0.1:11024": "2538e1816f6d7052", "127.0.0.1:11025": "8e90b664338084e9", "127.0.0.1:11026": "6002446a1ceb9fd5"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 24.144, "at_least": 6.036, "expected": 12.072, "uncorrected": 12.072}}', NULL, '01a2fe90-a406-7570-af7d-9ade64ddf617'),
	('01a2fe91-5769-76e9-bb0a-000a76cc9513', '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', '{"kind": "replace_spec", "spec": {"tls": null, "mode": "replication", "nodes": [{"zone": "a", "address": "127.0.0.1:11019"}, {"zone": "b", "address": "127.0.0.1:11020"}], "users": null, "failover": {"mode": "auto", "assist": null, "grace_seconds": 1, "silence_seconds": null, "cooldown_seconds": 600}, "replicas": 1, "settings": {"maxmemory": "64mb"}, "placement": {"spread": ["zone", "host"], "strict": false, "primaries": null}, "credentials": {"admin": "sessions", "former": null, "sentinel": null, "replication": "sessions"}, "master_name": null}}', '{"kind": {"name": "converge"}, "apart": [], "users": "add", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "leavers": {}, "unwatch": [], "primaries": {}, "first_primaries": {}, "primary_changes": {}}', 'succeeded', NULL, NULL, 1, 2, '257fbd5d49bb564c9a12e63d59632b5785d0c79fa05d77a91c49b23e4d5968d5', '{"ids": [], "ceiling": "none"}', '[]', '[]', NULL, 'admin', NULL, NULL, '2027-01-10 07:47:47.693648+00', '2027-01-10 07:47:47.804783+00', '2027-01-10 07:47:48.161339+00', '{"127.0.0.1:11019": "7e78fc00f0c4391f", "127.0.0.1:11020": "1e63c309a61c98fa"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 0.10799999999999998, "at_least": 0.026999999999999996, "expected": 0.05399999999999999, "uncorrected": 0.05399999999999999}}', NULL, '01a2fe90-a406-7570-af7d-9ade64ddf617'),
	('01a2fe91-5a0b-7138-9d32-0b9efac139d8', '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', '{"kind": "revert", "version": 1}', '{"kind": {"name": "converge"}, "apart": [], "users": "add", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "leavers": {}, "unwatch": [], "primaries": {}, "reverts_config": true, "first_primaries": {}, "primary_changes": {}}', 'proposed', NULL, NULL, 2, 3, '257fbd5d49bb564c9a12e63d59632b5785d0c79fa05d77a91c49b23e4d5968d5', '{"ids": [], "ceiling": "outage"}', '[]', '[{"code": "settings_left", "message": "the nodes keep what they have of maxmemory: apply_settings gives them other values"}]', NULL, 'admin', NULL, NULL, '2027-01-10 07:47:48.364838+00', NULL, NULL, '{"127.0.0.1:11019": "7e78fc00f0c4391f", "127.0.0.1:11020": "1e63c309a61c98fa"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 0.036, "at_least": 0.009, "expected": 0.018, "uncorrected": 0.018}}', NULL, '01a2fe90-a406-7570-af7d-9ade64ddf617'),
	('01a2fe91-60d3-734d-b2fa-fbaae4dc56c2', '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', '{"kind": "undrain", "zone": "b"}', '{"kind": {"name": "change_primaries"}, "apart": [], "users": "add", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "leavers": {}, "unwatch": [], "primaries": {}, "first_primaries": {}, "primary_changes": {}, "unchanged_limits": ["maxmemory"]}', 'proposed', NULL, NULL, 3, 4, '257fbd5d49bb564c9a12e63d59632b5785d0c79fa05d77a91c49b23e4d5968d5', '{"ids": [], "ceiling": "outage"}', '[]', '[]', NULL, 'admin', NULL, NULL, '2027-01-10 07:47:50.10028+00', NULL, NULL, '{"127.0.0.1:11019": "7e78fc00f0c4391f", "127.0.0.1:11020": "1e63c309a61c98fa"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 0.036, "at_least": 0.009, "expected": 0.018, "uncorrected": 0.018}}', NULL, '01a2fe90-a406-7570-af7d-9ade64ddf617'),
	('01a2fe91-6441-7484-a225-bb3cd46a1f20', '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', '{"kind": "create", "reset_nodes": false}', '{"kind": {"name": "form"}, "apart": [], "users": "align", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "leavers": {}, "unwatch": [], "primaries": {"226e15a7-cbe7-57bd-92e3-51835eece035": "127.0.0.1:11022"}, "first_primaries": {}, "primary_changes": {}}', 'succeeded', NULL, NULL, 0, 1, 'c141a170705644733b3c939cc70dd8e2974a50ee727840b394e96a01bcf1031d', '{"ids": [], "ceiling": "none"}', '[]', '[{"code": "single_host", "message": "all 2 nodes are on host 127.0.0.1, whose loss takes them all; add nodes on other hosts, or leave host out of placement.spread"}]', NULL, 'admin', NULL, NULL, '2027-01-10 07:47:50.989422+00', '2027-01-10 07:47:51.300784+00', '2027-01-10 07:47:53.937628+00', '{"127.0.0.1:11022": "a2fea7cb803df720", "127.0.0.1:11023": "da4d076dffcd3005", "127.0.0.1:11024": "edd1a41838752aba", "127.0.0.1:11025": "b099df62c235f7d9", "127.0.0.1:11026": "5b707cc3d7033d03"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 4.284211466666666, "at_least": 1.0710528666666665, "expected": 2.142105733333333, "uncorrected": 2.142105733333333}}', '{"for": "convergence", "why": "127.0.0.1:11024 does not know the Sentinel 127.0.0.1:11025 yet, and 2 more Sentinels lack something", "nodes": ["127.0.0.1:11024", "127.0.0.1:11025", "127.0.0.1:11026"], "until": "2027-01-10T07:48:51.735480982Z"}', '01a2fe90-a406-7570-af7d-9ade64ddf617'),
	('01a2fe91-5b00-773b-a47c-dc3c9a01cee7', '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', '{"kind": "replace_node", "node": "127.0.0.1:11020", "with": {"zone": "c", "address": "127.0.0.1:11021"}}', '{"kind": {"name": "converge"}, "apart": [], "users": "add", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "joining": ["127.0.0.1:11021"], "leavers": {"127.0.0.1:11020": {"shard": "af445b95-24da-530d-a2f2-313744fc1796", "identity": "df1baea2214e358c18555cfa400349604a9e1942", "unreplicated_shard": null}}, "unwatch": [], "primaries": {}, "first_primaries": {}, "primary_changes": {}, "unchanged_limits": ["maxmemory"]}', 'proposed', NULL, NULL, 2, 3, '3dc5a4e428990478a2d3207253766976d5e82b470ca063da0e0cccd2c7342027', '{"ids": [], "ceiling": "outage"}', '[]', '[{"code": "shard_on_one_host", "message": "all members of shard 0 are on one host: the shard is lost with it"}, {"code": "clients_of_leaver", "message": "127.0.0.1:11020 ends as a blank server that refuses writes, and has no keys for whoever still reads there: have clients ask GET …/endpoints, or take it out of their lists first"}]', NULL, 'admin', NULL, NULL, '2027-01-10 07:47:48.60923+00', NULL, NULL, '{"127.0.0.1:11019": "7e78fc00f0c4391f", "127.0.0.1:11020": "1e63c309a61c98fa", "127.0.0.1:11021": "9a3e402b7491b6d6"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 0.3394514666666666, "at_least": 0.08486286666666665, "expected": 0.1697257333333333, "uncorrected": 0.1697257333333333}}', NULL, '01a2fe90-a406-7570-af7d-9ade64ddf617'),
	('01a2fe91-7cc1-76dd-8cc7-c4c79a543182', '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', '{"kind": "apply_settings", "settings": {"maxmemory-samples": "7"}}', '{"kind": {"name": "converge"}, "apart": [], "users": "add", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "leavers": {}, "unwatch": [], "primaries": {}, "first_primaries": {}, "former_settings": {"127.0.0.1:11022": {"maxmemory-samples": "5"}, "127.0.0.1:11023": {"maxmemory-samples": "5"}}, "primary_changes": {}}', 'succeeded', NULL, NULL, 1, 2, '9c53cf80a0d70a91e104eb2c406662f6bacf8086a342e2266555a9f00d78428d', '{"ids": [], "ceiling": "none"}', '[]', '[]', NULL, 'admin', 'rollout 01a2fe91-7af3-746b-a166-e27526c6f9ba', NULL, '2027-01-10 07:47:57.466994+00', '2027-01-10 07:47:57.533961+00', '2027-01-10 07:47:57.696148+00', '{"127.0.0.1:11022": "a2fea7cb803df720", "127.0.0.1:11023": "6be7bae3b8d422aa", "127.0.0.1:11024": "2538e1816f6d7052", "127.0.0.1:11025": "8e90b664338084e9", "127.0.0.1:11026": "6002446a1ceb9fd5"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 0.10799999999999998, "at_least": 0.026999999999999996, "expected": 0.05399999999999999, "uncorrected": 0.05399999999999999}}', NULL, NULL),
	('01a2fe91-827e-70c1-9cf8-01fd990930d7', '01a2fe91-8277-7181-979a-4fb18b44eca0', 'ledger', '{"kind": "create", "reset_nodes": false}', '{"kind": {"name": "form"}, "apart": [], "users": "align", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "leavers": {}, "unwatch": [], "primaries": {"02d3e84d-06f1-5c96-bcf4-20d0020cb516": "127.0.0.1:11028"}, "first_primaries": {}, "primary_changes": {}}', 'succeeded', NULL, NULL, 0, 1, '6d91b9e59b0a8e7a780662d4c2126d70a05e7d1fac7d42a0e1a324bf5e735be6', '{"ids": [], "ceiling": "none"}', '[]', '[{"code": "no_replica", "message": "the loss of any node is the loss of its data: ask for replicas 1 or more, or add replicas later (add_replica)"}]', NULL, 'admin', NULL, NULL, '2027-01-10 07:47:58.718794+00', '2027-01-10 07:47:58.833586+00', '2027-01-10 07:47:58.876609+00', '{"127.0.0.1:11028": "754527741aae9dcd"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 0.0981630514373746, "at_least": 0.02454076285934365, "expected": 0.0490815257186873, "uncorrected": 0.018}}', NULL, '01a2fe90-a406-7570-af7d-9ade64ddf617'),
	('01a2fe91-5d72-7076-aa36-1df3941667cc', '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', '{"kind": "dissolve"}', '{"kind": {"name": "converge"}, "apart": [], "users": "add", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {"127.0.0.1:11019": {"keys": 1, "run_id": "5b4389236889267618de5726cc6a72838f9f2649", "serves": true, "flushes": 0, "identity": "5b4389236889267618de5726cc6a72838f9f2649", "functions": false, "expired_keys": 0}, "127.0.0.1:11020": {"keys": 1, "run_id": "df1baea2214e358c18555cfa400349604a9e1942", "serves": false, "flushes": 0, "identity": "df1baea2214e358c18555cfa400349604a9e1942", "functions": false, "expired_keys": 0}}, "leavers": {}, "unwatch": [], "primaries": {}, "first_primaries": {}, "primary_changes": {}, "promised_copies": ["127.0.0.1:11019"], "unchanged_limits": ["maxmemory"]}', 'proposed', NULL, NULL, 2, 3, '257fbd5d49bb564c9a12e63d59632b5785d0c79fa05d77a91c49b23e4d5968d5', '{"ids": [], "ceiling": "outage"}', '[{"id": "flush:127.0.0.1:11020", "why": "127.0.0.1:11020 loses its 1 key", "kind": "data_loss", "step": "reset_node:127.0.0.1:11020", "expected_ms": null}, {"id": "flush:127.0.0.1:11019", "why": "127.0.0.1:11019 loses its 1 key. A copy is saved first, and kept for 7 days", "kind": "data_loss", "step": "reset_node:127.0.0.1:11019", "expected_ms": null}]', '[{"code": "outdated_guard", "message": "check the files of these nodes before you reuse them. One whose `--replicaof` or older guard.conf names another would replicate that at its next restart, and lose all keys that it has by then"}]', NULL, 'admin', NULL, NULL, '2027-01-10 07:47:49.235255+00', NULL, NULL, '{"127.0.0.1:11019": "7e78fc00f0c4391f", "127.0.0.1:11020": "1e63c309a61c98fa"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 0.144, "at_least": 0.036, "expected": 0.072, "uncorrected": 0.072}}', NULL, '01a2fe90-a406-7570-af7d-9ade64ddf617'),
	('01a2fe91-5e95-75ad-b1c2-a19379d0e73f', '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', '{"how": "wait_for_operator", "kind": "rolling_restart"}', '{"kind": {"name": "restart", "with": {"how": "wait_for_operator", "nodes": {"127.0.0.1:11019": "5b4389236889267618de5726cc6a72838f9f2649", "127.0.0.1:11020": "df1baea2214e358c18555cfa400349604a9e1942"}}}, "apart": [], "users": "add", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "leavers": {}, "unwatch": [], "primaries": {}, "first_primaries": {}, "primary_changes": {}, "unchanged_limits": ["maxmemory"]}', 'proposed', NULL, NULL, 2, 2, '257fbd5d49bb564c9a12e63d59632b5785d0c79fa05d77a91c49b23e4d5968d5', '{"ids": [], "ceiling": "outage"}', '[{"id": "write_pause:127.0.0.1:11019", "why": "writes wait until 127.0.0.1:11020 has what 127.0.0.1:11019 has", "kind": "write_pause", "step": "hand_over:127.0.0.1:11020", "expected_ms": 10}]', '[{"code": "no_replica_meanwhile", "message": "while a node of shard 0 is started again, the shard has one node: nobody takes over if that fails"}]', NULL, 'admin', NULL, NULL, '2027-01-10 07:47:49.53205+00', NULL, NULL, '{"127.0.0.1:11019": "7e78fc00f0c4391f", "127.0.0.1:11020": "1e63c309a61c98fa"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 8.215999999999998, "at_least": 2.0539999999999994, "expected": 4.107999999999999, "uncorrected": 4.107999999999999}}', NULL, '01a2fe90-a406-7570-af7d-9ade64ddf617'),
	('01a2fe91-92f6-7362-9d00-a8eb7956b55b', '01a2fe91-8277-7181-979a-4fb18b44eca0', 'ledger', '{"kind": "restore", "backup": "01a2fe91-868a-766b-99c9-0cf1a858bbd0"}', '{"kind": {"name": "restore", "with": {"keys": [], "backup": "01a2fe91-868a-766b-99c9-0cf1a858bbd0", "replays": [], "asked_at": "2027-01-10T07:48:02.919065381Z", "existing": "discard", "expiries": "original", "state_of": "2027-01-10T07:47:59.798610053Z", "described": "the manual backup of ledger at 2027-01-10T07:47:59Z (keys: 2)", "may_evict": false, "is_in_place": true, "keeps_clients_out": true, "has_foreign_functions": false}}, "apart": [], "users": "add", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "leavers": {}, "unwatch": [], "primaries": {}, "first_primaries": {}, "primary_changes": {}, "promised_copies": ["127.0.0.1:11028"]}', 'succeeded', NULL, NULL, 1, 1, '51ab0b84d8cf8631c30533bd6b3c6d9be2f80a5ada2c2dfb759553891ed73669', '{"ids": ["overwrite:ledger"], "ceiling": "none"}', '[{"id": "overwrite:ledger", "why": "ledger loses its 1 key, and applications get NOPERM until the restore is complete. A copy is saved first, and kept for 7 days", "kind": "data_loss", "step": "load_data", "expected_ms": null}]', '[]', NULL, 'admin', NULL, NULL, '2027-01-10 07:48:02.935043+00', '2027-01-10 07:48:02.978485+00', '2027-01-10 07:48:03.288139+00', '{"127.0.0.1:11028": "34a983c92422aa54"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 0.144, "at_least": 0.036, "expected": 0.072, "uncorrected": 0.072}}', NULL, '01a2fe90-a406-7570-af7d-9ade64ddf617'),
	('01a2fe91-ab90-7168-80ad-2eecf136f68f', '01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', '{"kind": "add_replica", "node": {"zone": "c", "address": "127.0.0.1:11021"}}', '{"kind": {"name": "converge"}, "apart": [], "users": "add", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "joining": ["127.0.0.1:11021"], "leavers": {}, "unwatch": [], "primaries": {}, "first_primaries": {}, "primary_changes": {}, "unchanged_limits": ["maxmemory"]}', 'paused', NULL, 'operator', 3, 4, '3dc5a4e428990478a2d3207253766976d5e82b470ca063da0e0cccd2c7342027', '{"ids": [], "ceiling": "outage"}', '[]', '[{"code": "shard_on_one_host", "message": "all members of shard 0 are on one host: the shard is lost with it"}]', NULL, 'admin', NULL, NULL, '2027-01-10 07:48:09.232592+00', '2027-01-10 07:48:09.34571+00', NULL, '{"127.0.0.1:11019": "7e78fc00f0c4391f", "127.0.0.1:11020": "1e63c309a61c98fa", "127.0.0.1:11021": "9a3e402b7491b6d6"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 0.26917359999999996, "at_least": 0.06729339999999999, "expected": 0.13458679999999998, "uncorrected": 0.13458679999999998}}', NULL, '01a2fe90-a406-7570-af7d-9ade64ddf617'),
	('01a2fe91-95d8-71c2-ab48-2b041a017fbf', '01a2fe91-94f7-731b-8cd5-9a11915331df', 'mirror', '{"kind": "replace_spec", "spec": {"tls": null, "mode": "replication", "nodes": [{"zone": "a", "address": "127.0.0.1:11029"}], "users": null, "source": {"topology": "ledger"}, "failover": {"mode": "shadow", "assist": null, "grace_seconds": 1, "silence_seconds": null, "cooldown_seconds": 600}, "replicas": 0, "settings": {}, "placement": {"spread": ["zone", "host"], "strict": false, "primaries": null}, "credentials": {"admin": null, "former": null, "sentinel": null, "replication": null}, "master_name": null}}', '{"copy": {"begin": {"asked_at": "2027-01-10T07:48:03.665551886Z", "has_foreign_functions": false}}, "kind": {"name": "converge"}, "apart": [], "users": "add", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "leavers": {}, "unwatch": [], "primaries": {}, "keep_config": ["127.0.0.1:11029"], "first_primaries": {}, "primary_changes": {}}', 'succeeded', NULL, NULL, 1, 2, '6ca87e58eb57f897ce94ee0dffd76b73129aa90260eada7b9de90bf5ca1c9e28', '{"ids": [], "ceiling": "none"}', '[]', '[]', NULL, 'admin', NULL, NULL, '2027-01-10 07:48:03.672668+00', '2027-01-10 07:48:03.723695+00', '2027-01-10 07:48:03.927979+00', '{"127.0.0.1:11029": "2789dedd64bf0bb9"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 0.10799999999999998, "at_least": 0.026999999999999996, "expected": 0.05399999999999999, "uncorrected": 0.05399999999999999}}', NULL, '01a2fe90-a406-7570-af7d-9ade64ddf617'),
	('01a2fe91-a15b-7713-a304-eaa370146cd9', '01a2fe91-a149-76c3-9473-48cbaf15939a', 'tenant', '{"kind": "create", "reset_nodes": false}', '{"kind": {"name": "form"}, "apart": [], "users": "align", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "leavers": {}, "unwatch": [], "primaries": {"26e9169a-3379-54dd-953c-bd1f2c6ecee5": "127.0.0.1:11030"}, "first_primaries": {}, "primary_changes": {}}', 'succeeded', NULL, NULL, 0, 1, 'e92b2f82cde16bd01293766fdcab12d22f6797a50ad3ec2a70ab84faf8429e4d', '{"ids": ["rewrite:127.0.0.1:11030", "rewrite:127.0.0.1:11031"], "ceiling": "none"}', '[]', '[{"code": "single_host", "message": "all 2 nodes are on host 127.0.0.1, whose loss takes them all; add nodes on other hosts, or leave host out of placement.spread"}]', NULL, 'admin', NULL, NULL, '2027-01-10 07:48:06.61945+00', '2027-01-10 07:48:06.688046+00', '2027-01-10 07:48:06.934326+00', '{"127.0.0.1:11030": "934fb292a89367c5", "127.0.0.1:11031": "6cd6e075dd2285b1"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 0.3149804294662355, "at_least": 0.07874510736655888, "expected": 0.15749021473311775, "uncorrected": 0.09428146666666667}}', NULL, '01a2fe90-a406-7570-af7d-9ade64ddf617'),
	('01a2fe91-b38b-757a-af84-410557c0410e', '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', '{"kind": "reshard", "moves": [{"to": "1", "from": "2", "slots": "14300-14399"}]}', '{"kind": {"name": "converge"}, "apart": [], "users": "add", "moving": {"big": [], "may_copy": true, "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "leavers": {}, "unwatch": [], "primaries": {}, "first_primaries": {}, "primary_changes": {}}', 'running', NULL, NULL, 4, 5, '93983ce814ccf074d45f991fc55e4c96f10b7421ed97d77ed2871ff33dae2ca4', '{"ids": [], "ceiling": "outage"}', '[]', '[{"code": "target_without_replica", "message": "no replica of shard 1 has its data: keys that move there are on one node alone"}, {"code": "slots_switch", "message": "slots change owner up to 256 at a time, while the source''s writes wait for some milliseconds. If Reeve dies just then, those slots are unavailable until it or another instance goes on; no key is lost"}]', NULL, 'admin', NULL, NULL, '2027-01-10 07:48:11.27638+00', '2027-01-10 07:48:11.416304+00', NULL, '{"127.0.0.1:11014": "efd32af762d0d5dc", "127.0.0.1:11015": "89bd5fa0f56a630f", "127.0.0.1:11016": "62a6669b592698a4", "127.0.0.1:11017": "98babc29a665503f", "127.0.0.1:11018": "95eeef9f234a8736"}', NULL, NULL, '{"keys": 1, "bytes": 88, "slots": 100, "seconds": 0.010010439999999994, "duration": {"at_most": 0.15084568434279497, "at_least": 0.03771142108569874, "expected": 0.07542284217139748, "uncorrected": 0.04601043999999999}}', NULL, '01a2fe90-a406-7570-af7d-9ade64ddf617'),
	('01a2fe91-a377-76dc-8ed9-adc7417499ed', '01a2fe91-a149-76c3-9473-48cbaf15939a', 'tenant', '{"kind": "replace_spec", "spec": {"tls": null, "mode": "replication", "pool": "shared", "size": "64mb", "nodes": [{"zone": "a", "address": "127.0.0.1:11030"}, {"zone": "b", "address": "127.0.0.1:11031"}], "users": [{"rules": "~* &* +@read +@connection +@transaction +@write +@pubsub +@scripting -@dangerous +info +role +time +cluster|slots +cluster|shards +cluster|nodes +cluster|info", "credential": "tenant-app-a2238a12"}], "failover": {"mode": "auto", "assist": null, "grace_seconds": 1, "silence_seconds": null, "cooldown_seconds": 600}, "replicas": 1, "settings": {"maxmemory": "64mb", "appendonly": "yes", "maxmemory-policy": "noeviction", "repl-backlog-size": "2mb"}, "placement": {"spread": ["zone", "host"], "strict": false, "primaries": null}, "credentials": {"admin": "tenant-default-ce808e49", "former": null, "sentinel": null, "replication": "tenant-default-ce808e49"}, "master_name": null}}', '{"kind": {"name": "converge"}, "apart": [], "users": "align", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "leavers": {}, "unwatch": [], "primaries": {}, "first_primaries": {}, "primary_changes": {}, "unchanged_limits": ["maxmemory", "maxmemory-policy"]}', 'succeeded', NULL, NULL, 1, 2, 'aeb9990c3a9f53e4c18878de8877164f707846fe7b6cd070056a2295a3b5104a', '{"ids": [], "ceiling": "none"}', '[]', '[{"code": "user_changes", "message": "the user of `tenant-app-a2238a12` is new, and may use 256 commands, the keys * and the channels * (on all nodes)"}]', NULL, 'admin', NULL, NULL, '2027-01-10 07:48:07.159853+00', '2027-01-10 07:48:07.292987+00', '2027-01-10 07:48:07.930801+00', '{"127.0.0.1:11030": "934fb292a89367c5", "127.0.0.1:11031": "2e200b4c6f99e8e1"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 0.144, "at_least": 0.036, "expected": 0.072, "uncorrected": 0.072}}', NULL, '01a2fe90-a406-7570-af7d-9ade64ddf617'),
	('01a2fe91-a797-75ca-a52e-73b378142304', '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', '{"kind": "failover", "shard": "0", "method": "graceful"}', '{"kind": {"name": "change_primaries"}, "apart": [], "users": "add", "moving": {"big": [], "may_copy": true, "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "leavers": {}, "unwatch": [], "primaries": {}, "first_primaries": {}, "primary_changes": {"78819cf9-4cd0-5f4e-a940-36ad1c1b7996": {"to": "127.0.0.1:11017", "from": "127.0.0.1:11014", "slots": "0-4095", "method": "graceful", "from_id": "8da0a39897e59ba8f3c840932302695bbb9709db", "expected_ms": 50}}}', 'succeeded', NULL, NULL, 3, 3, '50379b2757ba63bf3332bbd8180c4a7de535e78a402049953fa581b36c79ddbe', '{"ids": [], "ceiling": "outage"}', '[{"id": "write_pause:127.0.0.1:11014", "why": "writes to shard 0 wait until 127.0.0.1:11017 has what 127.0.0.1:11014 has", "kind": "write_pause", "step": "fail_over:127.0.0.1:11017", "expected_ms": 50}]', '[]', NULL, 'admin', NULL, NULL, '2027-01-10 07:48:08.215989+00', '2027-01-10 07:48:08.40908+00', '2027-01-10 07:48:08.773194+00', '{"127.0.0.1:11014": "07d66e82da22b89e", "127.0.0.1:11015": "89bd5fa0f56a630f", "127.0.0.1:11016": "62a6669b592698a4", "127.0.0.1:11017": "2b811c8ed36ac242", "127.0.0.1:11018": "95eeef9f234a8736"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 0.7320000000000001, "at_least": 0.18300000000000002, "expected": 0.36600000000000005, "uncorrected": 0.36600000000000005}}', NULL, '01a2fe90-a406-7570-af7d-9ade64ddf617'),
	('01a2fe91-aa36-766c-98db-eb2ddb7303d1', '01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', '{"kind": "remove_replica", "node": "127.0.0.1:11014"}', '{"kind": {"name": "converge"}, "apart": [], "users": "add", "moving": {"big": [], "may_copy": true, "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "leavers": {"127.0.0.1:11014": {"shard": "78819cf9-4cd0-5f4e-a940-36ad1c1b7996", "identity": "8da0a39897e59ba8f3c840932302695bbb9709db", "unreplicated_shard": 0}}, "unwatch": [], "primaries": {}, "first_primaries": {}, "primary_changes": {}}', 'succeeded', NULL, NULL, 3, 4, '7c2e5cd69721ec94b1f598383d56793badaa4a66a5a8b9a32ac7705275cd90b5', '{"ids": [], "ceiling": "outage"}', '[{"id": "redundancy:shard-0", "why": "127.0.0.1:11014 is the last replica of shard 0: when its primary fails, nobody takes over", "kind": "redundancy_loss", "step": "leave:127.0.0.1:11014", "expected_ms": null}]', '[{"code": "no_replica", "message": "shard 0 has no replica then"}]', NULL, 'admin', NULL, NULL, '2027-01-10 07:48:08.887098+00', '2027-01-10 07:48:08.94905+00', '2027-01-10 07:48:09.10654+00', '{"127.0.0.1:11014": "1b9d8486e2e3b2dc", "127.0.0.1:11015": "89bd5fa0f56a630f", "127.0.0.1:11016": "62a6669b592698a4", "127.0.0.1:11017": "98babc29a665503f", "127.0.0.1:11018": "95eeef9f234a8736"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 0.10799999999999998, "at_least": 0.026999999999999996, "expected": 0.05399999999999999, "uncorrected": 0.05399999999999999}}', NULL, '01a2fe90-a406-7570-af7d-9ade64ddf617'),
	('01a2fe91-ad1b-77c4-90c3-a57472500e54', '01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', '{"kind": "failover", "method": "graceful"}', '{"kind": {"name": "change_primaries"}, "apart": [], "users": "add", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "leavers": {}, "unwatch": [], "primaries": {}, "first_primaries": {}, "primary_changes": {"226e15a7-cbe7-57bd-92e3-51835eece035": {"to": "127.0.0.1:11023", "from": "127.0.0.1:11022", "slots": "", "method": "graceful", "from_id": "4a73282db8a3cdebd98b00f2a4d355cee1293c58", "expected_ms": 10}}}', 'running', NULL, NULL, 2, 2, '9c53cf80a0d70a91e104eb2c406662f6bacf8086a342e2266555a9f00d78428d', '{"ids": [], "ceiling": "outage"}', '[{"id": "write_pause:127.0.0.1:11022", "why": "writes are refused from when 127.0.0.1:11022 lets go until Sentinels name 127.0.0.1:11023 to clients", "kind": "write_pause", "step": "switch_over:127.0.0.1:11023", "expected_ms": 1000}]', '[]', NULL, 'admin', NULL, NULL, '2027-01-10 07:48:09.627778+00', '2027-01-10 07:48:09.686475+00', NULL, '{"127.0.0.1:11022": "a2fea7cb803df720", "127.0.0.1:11023": "6be7bae3b8d422aa", "127.0.0.1:11024": "2538e1816f6d7052", "127.0.0.1:11025": "8e90b664338084e9", "127.0.0.1:11026": "6002446a1ceb9fd5"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 4.2159999999999975, "at_least": 1.0539999999999994, "expected": 2.1079999999999988, "uncorrected": 2.1079999999999988}}', NULL, '01a2fe90-a406-7570-af7d-9ade64ddf617');


--
-- Data for Name: pool_loans; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.pool_loans VALUES
	('01a2fe91-a087-776a-af7d-de49faa27a8e', 'shared', '01a2fe91-a0ef-7421-8b2b-8a3910f1625c', 'tenant', '{}', 'used', '2027-01-10 07:48:06.625072+00', NULL, 105634322, 0, '2027-01-10 07:48:06.518826+00', 'tenant-default-ce808e49', NULL, '{"users": ["default"], "is_open": true, "settings": {"hz": "10", "dir": "/recorded/11031", "bind": "127.0.0.1", "port": "11031", "save": "3600 1 300 100 60 10000", "aclfile": "", "logfile": "/recorded/11031/log", "pidfile": "", "timeout": "0", "loglevel": "notice", "tls-port": "0", "daemonize": "no", "databases": "16", "maxmemory": "0", "appendonly": "no", "dbfilename": "dump.rdb", "dynamic-hz": "yes", "io-threads": "1", "masterauth": "", "masteruser": "", "maxclients": "10000", "supervised": "no", "unixsocket": "", "appendfsync": "everysec", "bio_cpulist": "", "disable-thp": "yes", "rdbchecksum": "yes", "requirepass": "", "tcp-backlog": "511", "tls-ciphers": "", "tls-cluster": "no", "activedefrag": "no", "cluster-port": "0", "repl-timeout": "60", "syslog-ident": "redis", "tls-key-file": "", "appenddirname": "appendonlydir", "oom-score-adj": "no", "tcp-keepalive": "300", "tls-cert-file": "", "tls-protocols": "", "acllog-max-len": "128", "appendfilename": "appendonly.aof", "bgsave_cpulist": "", "lfu-decay-time": "1", "lfu-log-factor": "10", "lua-time-limit": "5000", "protected-mode": "yes", "rdbcompression": "yes", "server_cpulist": "", "set-proc-title": "yes", "slave-priority": "100", "socket-mark-id": "0", "syslog-enabled": "no", "unixsocketperm": "0", "activerehashing": "yes", "cluster-enabled": "no", "ignore-warnings": "", "slave-read-only": "yes", "slowlog-max-len": "128", "syslog-facility": "local0", "tls-ca-cert-dir": "", "tls-replication": "no", "always-show-logo": "no", "bind-source-addr": "", "latency-tracking": "yes", "maxmemory-policy": "noeviction", "repl-backlog-ttl": "3600", "replica-priority": "100", "shutdown-timeout": "10", "slave-lazy-flush": "no", "tls-auth-clients": "yes", "tls-ca-cert-file": "", "tls-ciphersuites": "", "crash-log-enabled": "yes", "maxmemory-clients": "0", "maxmemory-samples": "5", "repl-backlog-size": "1048576", "replica-announced": "yes", "replica-read-only": "yes", "slave-announce-ip": "", "tls-key-file-pass": "", "acl-pubsub-default": "resetchannels", "aof-load-truncated": "yes", "jemalloc-bg-thread": "yes", "min-slaves-max-lag": "10", "proto-max-bulk-len": "536870912", "rdb-del-sync-files": "no", "repl-diskless-load": "disabled", "repl-diskless-sync": "yes", "replica-lazy-flush": "no", "shutdown-on-sigint": "default", "tls-dh-params-file": "", "aof-disable-auto-gc": "no", "aof_rewrite_cpulist": "", "cluster-announce-ip": "", "cluster-config-file": "nodes.conf", "io-threads-do-reads": "no", "list-compress-depth": "0", "min-slaves-to-write": "0", "proc-title-template": "{title} {listen-addr} {server-mode}", "replica-announce-ip": "", "shutdown-on-sigterm": "default", "slave-announce-port": "0", "tls-client-key-file": "", "tls-session-caching": "yes", "active-expire-effort": "1", "aof-use-rdb-preamble": "yes", "busy-reply-threshold": "5000", "cluster-node-timeout": "15000", "enable-debug-command": "no", "hll-sparse-max-bytes": "3000", "lazyfree-lazy-expire": "no", "min-replicas-max-lag": "10", "oom-score-adj-values": "0 200 800", "tls-client-cert-file": "", "aof-timestamp-enabled": "no", "cluster-announce-port": "0", "enable-module-command": "no", "list-max-ziplist-size": "-2", "min-replicas-to-write": "0", "replica-announce-port": "0", "sanitize-dump-payload": "no", "stream-node-max-bytes": "4096", "crash-memcheck-enabled": "yes", "hash-max-ziplist-value": "64", "lazyfree-lazy-eviction": "no", "lazyfree-lazy-user-del": "no", "list-max-listpack-size": "-2", "notify-keyspace-events": "", "repl-ping-slave-period": "10", "set-max-intset-entries": "512", "slave-ignore-maxmemory": "yes", "slave-serve-stale-data": "yes", "tls-session-cache-size": "20480", "zset-max-ziplist-value": "64", "active-defrag-cycle-max": "25", "active-defrag-cycle-min": "1", "hash-max-listpack-value": "64", "slowlog-log-slower-than": "10000", "stream-node-max-entries": "100", "tracking-table-max-keys": "1000000", "zset-max-listpack-value": "64", "enable-protected-configs": "no", "hash-max-ziplist-entries": "512", "lazyfree-lazy-server-del": "no", "lazyfree-lazy-user-flush": "no", "repl-disable-tcp-nodelay": "no", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "replica-ignore-maxmemory": "yes", "replica-serve-stale-data": "yes", "tls-client-key-file-pass": "", "zset-max-ziplist-entries": "128", "auto-aof-rewrite-min-size": "67108864", "client-query-buffer-limit": "1073741824", "cluster-announce-bus-port": "0", "cluster-announce-hostname": "", "cluster-announce-tls-port": "0", "cluster-migration-barrier": "1", "cluster-slave-no-failover": "no", "hash-max-listpack-entries": "512", "latency-monitor-threshold": "0", "no-appendfsync-on-rewrite": "no", "tls-prefer-server-ciphers": "no", "tls-session-cache-timeout": "300", "zset-max-listpack-entries": "128", "active-defrag-ignore-bytes": "104857600", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-link-sendbuf-limit": "0", "propagation-error-behavior": "ignore", "rdb-save-incremental-fsync": "yes", "auto-aof-rewrite-percentage": "100", "cluster-replica-no-failover": "no", "maxmemory-eviction-tenacity": "10", "stop-writes-on-bgsave-error": "yes", "active-defrag-max-scan-fields": "1000", "active-defrag-threshold-lower": "10", "active-defrag-threshold-upper": "100", "aof-rewrite-incremental-fsync": "yes", "cluster-allow-reads-when-down": "no", "cluster-require-full-coverage": "yes", "cluster-slave-validity-factor": "10", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip", "cluster-replica-validity-factor": "10", "repl-diskless-sync-max-replicas": "0", "replica-ignore-disk-write-errors": "no", "latency-tracking-info-percentiles": "50 99 99.9", "cluster-allow-pubsubshard-when-down": "yes"}}'),
	('01a2fe91-a074-74e3-b11a-edd9eda569df', 'shared', '01a2fe91-a0ef-7421-8b2b-8a3910f1625c', 'tenant', '{}', 'used', '2027-01-10 07:48:06.625112+00', NULL, 105634322, 0, '2027-01-10 07:48:06.51886+00', 'tenant-default-ce808e49', NULL, '{"users": ["default"], "is_open": true, "settings": {"hz": "10", "dir": "/recorded/11030", "bind": "127.0.0.1", "port": "11030", "save": "3600 1 300 100 60 10000", "aclfile": "", "logfile": "/recorded/11030/log", "pidfile": "", "timeout": "0", "loglevel": "notice", "tls-port": "0", "daemonize": "no", "databases": "16", "maxmemory": "0", "appendonly": "no", "dbfilename": "dump.rdb", "dynamic-hz": "yes", "io-threads": "1", "masterauth": "", "masteruser": "", "maxclients": "10000", "supervised": "no", "unixsocket": "", "appendfsync": "everysec", "bio_cpulist": "", "disable-thp": "yes", "rdbchecksum": "yes", "requirepass": "", "tcp-backlog": "511", "tls-ciphers": "", "tls-cluster": "no", "activedefrag": "no", "cluster-port": "0", "repl-timeout": "60", "syslog-ident": "redis", "tls-key-file": "", "appenddirname": "appendonlydir", "oom-score-adj": "no", "tcp-keepalive": "300", "tls-cert-file": "", "tls-protocols": "", "acllog-max-len": "128", "appendfilename": "appendonly.aof", "bgsave_cpulist": "", "lfu-decay-time": "1", "lfu-log-factor": "10", "lua-time-limit": "5000", "protected-mode": "yes", "rdbcompression": "yes", "server_cpulist": "", "set-proc-title": "yes", "slave-priority": "100", "socket-mark-id": "0", "syslog-enabled": "no", "unixsocketperm": "0", "activerehashing": "yes", "cluster-enabled": "no", "ignore-warnings": "", "slave-read-only": "yes", "slowlog-max-len": "128", "syslog-facility": "local0", "tls-ca-cert-dir": "", "tls-replication": "no", "always-show-logo": "no", "bind-source-addr": "", "latency-tracking": "yes", "maxmemory-policy": "noeviction", "repl-backlog-ttl": "3600", "replica-priority": "100", "shutdown-timeout": "10", "slave-lazy-flush": "no", "tls-auth-clients": "yes", "tls-ca-cert-file": "", "tls-ciphersuites": "", "crash-log-enabled": "yes", "maxmemory-clients": "0", "maxmemory-samples": "5", "repl-backlog-size": "1048576", "replica-announced": "yes", "replica-read-only": "yes", "slave-announce-ip": "", "tls-key-file-pass": "", "acl-pubsub-default": "resetchannels", "aof-load-truncated": "yes", "jemalloc-bg-thread": "yes", "min-slaves-max-lag": "10", "proto-max-bulk-len": "536870912", "rdb-del-sync-files": "no", "repl-diskless-load": "disabled", "repl-diskless-sync": "yes", "replica-lazy-flush": "no", "shutdown-on-sigint": "default", "tls-dh-params-file": "", "aof-disable-auto-gc": "no", "aof_rewrite_cpulist": "", "cluster-announce-ip": "", "cluster-config-file": "nodes.conf", "io-threads-do-reads": "no", "list-compress-depth": "0", "min-slaves-to-write": "0", "proc-title-template": "{title} {listen-addr} {server-mode}", "replica-announce-ip": "", "shutdown-on-sigterm": "default", "slave-announce-port": "0", "tls-client-key-file": "", "tls-session-caching": "yes", "active-expire-effort": "1", "aof-use-rdb-preamble": "yes", "busy-reply-threshold": "5000", "cluster-node-timeout": "15000", "enable-debug-command": "no", "hll-sparse-max-bytes": "3000", "lazyfree-lazy-expire": "no", "min-replicas-max-lag": "10", "oom-score-adj-values": "0 200 800", "tls-client-cert-file": "", "aof-timestamp-enabled": "no", "cluster-announce-port": "0", "enable-module-command": "no", "list-max-ziplist-size": "-2", "min-replicas-to-write": "0", "replica-announce-port": "0", "sanitize-dump-payload": "no", "stream-node-max-bytes": "4096", "crash-memcheck-enabled": "yes", "hash-max-ziplist-value": "64", "lazyfree-lazy-eviction": "no", "lazyfree-lazy-user-del": "no", "list-max-listpack-size": "-2", "notify-keyspace-events": "", "repl-ping-slave-period": "10", "set-max-intset-entries": "512", "slave-ignore-maxmemory": "yes", "slave-serve-stale-data": "yes", "tls-session-cache-size": "20480", "zset-max-ziplist-value": "64", "active-defrag-cycle-max": "25", "active-defrag-cycle-min": "1", "hash-max-listpack-value": "64", "slowlog-log-slower-than": "10000", "stream-node-max-entries": "100", "tracking-table-max-keys": "1000000", "zset-max-listpack-value": "64", "enable-protected-configs": "no", "hash-max-ziplist-entries": "512", "lazyfree-lazy-server-del": "no", "lazyfree-lazy-user-flush": "no", "repl-disable-tcp-nodelay": "no", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "replica-ignore-maxmemory": "yes", "replica-serve-stale-data": "yes", "tls-client-key-file-pass": "", "zset-max-ziplist-entries": "128", "auto-aof-rewrite-min-size": "67108864", "client-query-buffer-limit": "1073741824", "cluster-announce-bus-port": "0", "cluster-announce-hostname": "", "cluster-announce-tls-port": "0", "cluster-migration-barrier": "1", "cluster-slave-no-failover": "no", "hash-max-listpack-entries": "512", "latency-monitor-threshold": "0", "no-appendfsync-on-rewrite": "no", "tls-prefer-server-ciphers": "no", "tls-session-cache-timeout": "300", "zset-max-listpack-entries": "128", "active-defrag-ignore-bytes": "104857600", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-link-sendbuf-limit": "0", "propagation-error-behavior": "ignore", "rdb-save-incremental-fsync": "yes", "auto-aof-rewrite-percentage": "100", "cluster-replica-no-failover": "no", "maxmemory-eviction-tenacity": "10", "stop-writes-on-bgsave-error": "yes", "active-defrag-max-scan-fields": "1000", "active-defrag-threshold-lower": "10", "active-defrag-threshold-upper": "100", "aof-rewrite-incremental-fsync": "yes", "cluster-allow-reads-when-down": "no", "cluster-require-full-coverage": "yes", "cluster-slave-validity-factor": "10", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip", "cluster-replica-validity-factor": "10", "repl-diskless-sync-max-replicas": "0", "replica-ignore-disk-write-errors": "no", "latency-tracking-info-percentiles": "50 99 99.9", "cluster-allow-pubsubshard-when-down": "yes"}}');


--
-- Data for Name: pools; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.pools VALUES
	('shared', '{"name": "shared", "quota": null, "users": [], "labels": {"pool": "shared"}, "defaults": {}, "min_free": null, "settings": {}, "credentials": null, "node_memory": "136mb", "replace_after": null, "accept_rewrite": false}', '2027-01-10 07:48:06.451326+00');


--
-- Data for Name: repositories; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.repositories VALUES
	('local', '{"url": "", "region": null, "endpoint": null, "recipients": [], "access_key_id": null}', '\x1f6773521b3ca3a39f329c2e', '\x7683d4939332bae85f50182f537eb5394c71aec1a57e4c9ad3ebaf3a211c97ee9fc6d238364125758ac3b7a6d0870317e4f299212beb99ae955b2a515d6db3654640bca0da51446ab0306a5659b5d2e29c6f9ed0c4c9066cc0b91508b7cf2de2903fae64b0e7d01d5527540f815e1f8a655ec7efa86a836878eaf88538c22c00b63072f587660e7149f1b02cdd955a79e79cc58145e5b3e07277a695fa9bada0524470b12d6a76ea5389a0be18298a0e8f5aef0c8ed8429188a6645862c5c3419c', '2027-01-10 07:47:49.146182+00');


--
-- Data for Name: revoked_settings_tokens; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: rewrite_clearances; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.rewrite_clearances VALUES
	('01a2fe90-deee-76b0-97b1-96a5a3f43dec', '127.0.0.1:11007', '6ca629d4b0eb965dedfe89bdc57bb5471a21bd97', '{}'),
	('01a2fe90-deee-76b0-97b1-96a5a3f43dec', '127.0.0.1:11006', '6dbd10d6f237b46deedb36d54125a3c36fdeaa9f', '{}'),
	('01a2fe90-ee63-779c-990c-cdd0c65f94a8', '127.0.0.1:11008', '3a8ed42de4647156440c568dbeb2e3ab7424318b', '{}'),
	('01a2fe90-ee63-779c-990c-cdd0c65f94a8', '127.0.0.1:11009', '56b1d3fc1923e53704b7d3187ff577e07baf7d0f', '{}'),
	('01a2fe90-ee63-779c-990c-cdd0c65f94a8', '127.0.0.1:11010', '8eeab5765cbda417ec98ef28a4dacf6e91953008', '{}'),
	('01a2fe90-f039-753a-abf3-69a746cd8e6e', '127.0.0.1:11011', '5f353e5d73fd3a8a3d92f5bc99717a4b9eb0f87e', '{}'),
	('01a2fe90-f039-753a-abf3-69a746cd8e6e', '127.0.0.1:11012', '971a6d1d8085344e5a58f23e9c2acdb579beab4a', '{}'),
	('01a2fe91-2c5d-7386-9f5b-152b00013349', '127.0.0.1:11014', 'd5d81d071337956def9f1fdbb1c572c486d8ab94', '{}'),
	('01a2fe91-2c5d-7386-9f5b-152b00013349', '127.0.0.1:11015', '92cd4479773f0ab156a6b00738a364552e1ce6be', '{}'),
	('01a2fe91-2c5d-7386-9f5b-152b00013349', '127.0.0.1:11016', 'd2f97da91f3f22e9e91d6e874a93d90dc17a47e1', '{}'),
	('01a2fe91-2c5d-7386-9f5b-152b00013349', '127.0.0.1:11017', 'bc024e0575e086fcb07da28728ff3b3c1a1fc0fb', '{}'),
	('01a2fe91-2c5d-7386-9f5b-152b00013349', '127.0.0.1:11018', 'b1808ec758e9ba51f7a3c5c90d7ebd14c10e62d7', '{}'),
	('01a2fe91-52de-74e4-81f0-957d908bd434', '127.0.0.1:11019', '5b4389236889267618de5726cc6a72838f9f2649', '{}'),
	('01a2fe91-52de-74e4-81f0-957d908bd434', '127.0.0.1:11020', 'df1baea2214e358c18555cfa400349604a9e1942', '{}'),
	('01a2fe91-6404-72f6-a638-9964cd551ab6', '127.0.0.1:11022', '4a73282db8a3cdebd98b00f2a4d355cee1293c58', '{}'),
	('01a2fe91-6404-72f6-a638-9964cd551ab6', '127.0.0.1:11023', '2058ca2e3b497dd1edd1211cf898dad5a93f0fc8', '{}'),
	('01a2fe91-8277-7181-979a-4fb18b44eca0', '127.0.0.1:11028', 'ac057afd320607d3d4dbeef11108df224de6d2de', '{}'),
	('01a2fe91-94f7-731b-8cd5-9a11915331df', '127.0.0.1:11029', '63d441838da14e13bd192d848d06d5920ee5be07', '{}'),
	('01a2fe91-a149-76c3-9473-48cbaf15939a', '127.0.0.1:11030', 'ac58c18188a57dcc6c726c83591f8dfe27f82cbb', '{"user app"}'),
	('01a2fe91-a149-76c3-9473-48cbaf15939a', '127.0.0.1:11031', 'faf28fb1516c2d8223daced8a416d1081f67edc2', '{"user app"}'),
	('01a2fe91-52de-74e4-81f0-957d908bd434', '127.0.0.1:11021', 'cfc9f71ee55410cb84b360633ecdb68ecd2bf18e', '{}');


--
-- Data for Name: rollouts; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.rollouts VALUES
	('01a2fe91-7af3-746b-a166-e27526c6f9ba', 3, '{"id": "01a2fe91-7af3-746b-a166-e27526c6f9ba", "why": null, "rules": {"waves": ["1", "10%", "rest"], "at_once": 5, "stop_on": {"finding": "critical", "latency_ms": null, "hook_seconds": null, "unavailable_ms": null}, "windows": [], "per_host": 1, "per_zone": null, "pause_seconds": 60}, "state": "succeeded", "intent": {"kind": "apply_settings", "settings": {"maxmemory-samples": "7"}}, "reason": null, "members": [{"why": null, "name": "carts", "plan": "01a2fe91-7cc1-76dd-8cc7-c4c79a543182", "wave": 1, "hosts": ["127.0.0.1"], "state": "succeeded", "zones": ["a", "b", "c"], "intent": null, "is_held": false, "retries": null, "began_at": "2027-01-10T07:47:57.241948658Z", "ended_at": "2027-01-10T07:47:58.493602248Z", "topology": "01a2fe91-6404-72f6-a638-9964cd551ab6", "way_back": {"kind": "apply_settings", "settings": {"maxmemory-samples": "5"}}, "reported_at": null, "waits_since": null}], "reverts": null, "accepted": {"ids": [], "ceiling": "none"}, "started_at": "2027-01-10T07:47:56.787134867Z", "finished_at": "2027-01-10T07:47:58.493602248Z", "proposed_by": "01a2fe90-a406-7570-af7d-9ade64ddf617", "is_cancelled": false, "requested_by": "admin"}', '2027-01-10 07:47:56.796591+00', '2027-01-10 07:47:58.493602+00'),
	('01a2fe91-8220-718c-9415-4d65b6a2f7dd', 1, '{"id": "01a2fe91-8220-718c-9415-4d65b6a2f7dd", "why": null, "rules": {"waves": ["1", "10%", "rest"], "at_once": 5, "stop_on": {"finding": "critical", "latency_ms": null, "hook_seconds": null, "unavailable_ms": null}, "windows": [], "per_host": 1, "per_zone": null, "pause_seconds": 60}, "state": "proposed", "intent": {"kind": "apply_settings", "settings": {"maxmemory-samples": "9"}}, "reason": null, "members": [{"why": null, "name": "carts", "plan": null, "wave": 1, "hosts": ["127.0.0.1"], "state": "waiting", "zones": ["a", "b", "c"], "intent": null, "is_held": false, "retries": null, "began_at": null, "ended_at": null, "topology": "01a2fe91-6404-72f6-a638-9964cd551ab6", "way_back": null, "reported_at": null, "waits_since": null}], "reverts": null, "accepted": {"ids": [], "ceiling": "none"}, "started_at": null, "finished_at": null, "proposed_by": "01a2fe90-a406-7570-af7d-9ade64ddf617", "is_cancelled": false, "requested_by": "admin"}', '2027-01-10 07:47:58.62513+00', NULL);


--
-- Data for Name: rules; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.rules VALUES
	('drift', '1970-01-01 00:00:00+00'),
	('split_brain', '1970-01-01 00:00:00+00'),
	('sentinels_disagree', '1970-01-01 00:00:00+00'),
	('emptied_primary', '1970-01-01 00:00:00+00'),
	('no_primary', '1970-01-01 00:00:00+00'),
	('strange_replica', '1970-01-01 00:00:00+00'),
	('crowded_primaries', '1970-01-01 00:00:00+00'),
	('returned_node', '1970-01-01 00:00:00+00'),
	('endless_full_copies', '2027-01-10 07:47:01.774972+00'),
	('unreachable_node', '2027-01-10 07:47:01.775011+00'),
	('unassigned_slots', '2027-01-10 07:47:01.775026+00'),
	('cluster_down', '2027-01-10 07:47:01.77503+00'),
	('isolated_node', '2027-01-10 07:47:01.775033+00'),
	('cut_off_replica', '2027-01-10 07:47:01.775039+00'),
	('lagging_replica', '2027-01-10 07:47:01.775043+00'),
	('min_replicas_unmet', '2027-01-10 07:47:01.775055+00'),
	('full_memory', '2027-01-10 07:47:01.775067+00'),
	('evicted_keys', '2027-01-10 07:47:01.775071+00'),
	('failed_persistence', '2027-01-10 07:47:01.775075+00'),
	('clients_near_limit', '2027-01-10 07:47:01.775078+00'),
	('slow_commands', '2027-01-10 07:47:01.775082+00'),
	('restarting_node', '2027-01-10 07:47:01.775085+00'),
	('writes_to_replica', '2027-01-10 07:47:01.775095+00'),
	('refused_logins', '2027-01-10 07:47:01.775098+00'),
	('sentinels_lack_quorum', '2027-01-10 07:47:01.775102+00'),
	('missing_login', '2027-01-10 07:47:01.775105+00'),
	('missing_replication_login', '2027-01-10 07:47:01.775109+00'),
	('config_renamed', '2027-01-10 07:47:01.775113+00'),
	('no_eligible_replica', '2027-01-10 07:47:01.775116+00'),
	('majority_in_one_zone', '2027-01-10 07:47:01.77512+00'),
	('unwise_sentinels', '2027-01-10 07:47:01.775123+00'),
	('no_replica', '2027-01-10 07:47:01.775126+00'),
	('shard_on_one_host', '2027-01-10 07:47:01.77513+00'),
	('mixed_versions', '2027-01-10 07:47:01.775136+00'),
	('no_persistence', '2027-01-10 07:47:01.77514+00'),
	('unlimited_memory', '2027-01-10 07:47:01.775144+00'),
	('writable_replica', '2027-01-10 07:47:01.775147+00'),
	('ending_certificate', '2027-01-10 07:47:01.77515+00'),
	('ambiguous_name', '2027-01-10 07:47:01.775154+00'),
	('outdated_haproxy', '2027-01-10 07:47:01.775158+00'),
	('low_pool', '2027-01-10 07:47:01.775161+00'),
	('unfit_replica', '2027-01-10 07:47:01.775165+00'),
	('hindered_sentinels', '2027-01-10 07:47:01.775168+00'),
	('misled_sentinels', '2027-01-10 07:47:01.775171+00'),
	('paused_writes', '2027-01-10 07:47:01.775175+00'),
	('missing_hostname', '2027-01-10 07:47:01.775178+00'),
	('odd_announcement', '2027-01-10 07:47:01.775182+00'),
	('standalone_member', '2027-01-10 07:47:01.775185+00'),
	('cloned_node', '2027-01-10 07:47:01.775189+00'),
	('watched_twice', '2027-01-10 07:47:01.775192+00'),
	('misplaced_keys', '2027-01-10 07:47:01.775196+00'),
	('refused_replication_login', '2027-01-10 07:47:01.7752+00'),
	('lost_data', '2027-01-10 07:47:01.775206+00'),
	('refused_connections', '2027-01-10 07:47:01.77521+00'),
	('missing_scripts', '2027-01-10 07:47:01.775214+00'),
	('shared_data_file', '2027-01-10 07:47:01.775217+00'),
	('uneven_node_timeouts', '2027-01-10 07:47:01.775221+00'),
	('broken_bus_link', '2027-01-10 07:47:01.775225+00'),
	('drained_primary', '2027-01-10 07:47:01.775229+00'),
	('moved_name', '2027-01-10 07:47:01.775232+00'),
	('unwritten_config', '2027-01-10 07:47:01.775236+00'),
	('excessive_memory_limit', '2027-01-10 07:47:01.775239+00'),
	('unfinished_rotation', '2027-01-10 07:47:01.775243+00'),
	('uneven_shard', '2027-01-10 07:47:01.775267+00'),
	('no_backup', '2027-01-10 07:47:01.775271+00'),
	('overdue_backup', '2027-01-10 07:47:01.775275+00'),
	('archive_gap', '2027-01-10 07:47:01.775279+00'),
	('unfinished_restore', '2027-01-10 07:47:01.775282+00'),
	('lagging_copy', '2027-01-10 07:47:01.775286+00');


--
-- Data for Name: sealing_key; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.sealing_key VALUES
	(true, 'UUV2dyrBrAdE_tG5', '2027-01-10 07:47:01.791889+00');


--
-- Data for Name: sessions; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.sessions VALUES
	('\x819c7b0ad478be39fa9a84e76f6c0795fd30cc4a226b0f99083293f21a121a8e', '01a2fe90-a406-7570-af7d-9ade64ddf617', true, '2027-01-10 07:48:01.955968+00');


--
-- Data for Name: steps; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.steps VALUES
	('01a2fe90-def9-76cc-94ba-84729a29d89e', 'follow:127.0.0.1:11007', 2, 'follow', 'Make 127.0.0.1:11007 a replica of 127.0.0.1:11006', '{"kind": "follow", "node": "127.0.0.1:11007", "primary": "127.0.0.1:11006"}', '["127.0.0.1:11007"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:16.987443+00', '2027-01-10 07:47:17.021705+00'),
	('01a2fe91-2c7d-7392-97d9-169dd3f8b40f', 'set_temporary:127.0.0.1:11015', 1, 'set_temporary', 'Set cluster-node-timeout to 500 and repl-diskless-sync-delay to 0 on 127.0.0.1:11015 for a while', '{"kind": "set_temporary", "node": "127.0.0.1:11015", "settings": {"cluster-node-timeout": "500", "repl-diskless-sync-delay": "0"}}', '["127.0.0.1:11015"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:36.975088+00', '2027-01-10 07:47:37.057788+00'),
	('01a2fe90-a533-76f0-a3be-15d9907cea49', 'configure:127.0.0.1:11004', 0, 'configure', 'Set maxmemory to 64mb on 127.0.0.1:11004', '{"kind": "configure", "node": "127.0.0.1:11004", "login": false, "settings": {"maxmemory": "64mb"}}', '["127.0.0.1:11004"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:02.202577+00', '2027-01-10 07:47:02.23591+00'),
	('01a2fe90-a533-76f0-a3be-15d9907cea49', 'configure:127.0.0.1:11005', 1, 'configure', 'Set maxmemory to 64mb on 127.0.0.1:11005', '{"kind": "configure", "node": "127.0.0.1:11005", "login": false, "settings": {"maxmemory": "64mb"}}', '["127.0.0.1:11005"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:02.202636+00', '2027-01-10 07:47:02.235972+00'),
	('01a2fe90-a533-76f0-a3be-15d9907cea49', 'follow:127.0.0.1:11005', 2, 'follow', 'Make 127.0.0.1:11005 a replica of 127.0.0.1:11004', '{"kind": "follow", "node": "127.0.0.1:11005", "primary": "127.0.0.1:11004"}', '["127.0.0.1:11005"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:02.236867+00', '2027-01-10 07:47:02.263571+00'),
	('01a2fe90-def9-76cc-94ba-84729a29d89e', 'restore_settings:127.0.0.1:11006', 3, 'restore_settings', 'Restore repl-diskless-sync-delay (5) on 127.0.0.1:11006', '{"kind": "restore_settings", "node": "127.0.0.1:11006", "settings": {"repl-diskless-sync-delay": "5"}}', '["127.0.0.1:11006"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:17.022695+00', '2027-01-10 07:47:17.052088+00'),
	('01a2fe90-def9-76cc-94ba-84729a29d89e', 'restore_settings:127.0.0.1:11007', 4, 'restore_settings', 'Restore repl-diskless-sync-delay (5) on 127.0.0.1:11007', '{"kind": "restore_settings", "node": "127.0.0.1:11007", "settings": {"repl-diskless-sync-delay": "5"}}', '["127.0.0.1:11007"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:17.022735+00', '2027-01-10 07:47:17.05216+00'),
	('01a2fe90-a533-76f0-a3be-15d9907cea49', 'rewrite_config:127.0.0.1:11004', 3, 'rewrite_config', 'Write the settings of 127.0.0.1:11004 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11004"}', '["127.0.0.1:11004"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:02.264707+00', '2027-01-10 07:47:02.301567+00'),
	('01a2fe90-a533-76f0-a3be-15d9907cea49', 'rewrite_config:127.0.0.1:11005', 4, 'rewrite_config', 'Write the settings of 127.0.0.1:11005 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11005"}', '["127.0.0.1:11005"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:02.264749+00', '2027-01-10 07:47:02.301609+00'),
	('01a2fe90-e044-7494-91f4-23fc3b2bfba7', 'rewrite_config:127.0.0.1:11006', 2, 'rewrite_config', 'Write the settings of 127.0.0.1:11006 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11006"}', '["127.0.0.1:11006"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:17.289866+00', '2027-01-10 07:47:17.321111+00'),
	('01a2fe90-def9-76cc-94ba-84729a29d89e', 'rewrite_config:127.0.0.1:11007', 5, 'rewrite_config', 'Write the settings of 127.0.0.1:11007 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11007"}', '["127.0.0.1:11007"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:17.052738+00', '2027-01-10 07:47:17.081656+00'),
	('01a2fe90-def9-76cc-94ba-84729a29d89e', 'set_temporary:127.0.0.1:11006', 0, 'set_temporary', 'Set repl-diskless-sync-delay to 0 on 127.0.0.1:11006 for a while', '{"kind": "set_temporary", "node": "127.0.0.1:11006", "settings": {"repl-diskless-sync-delay": "0"}}', '["127.0.0.1:11006"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:16.953368+00', '2027-01-10 07:47:16.986809+00'),
	('01a2fe90-def9-76cc-94ba-84729a29d89e', 'set_temporary:127.0.0.1:11007', 1, 'set_temporary', 'Set repl-diskless-sync-delay to 0 on 127.0.0.1:11007 for a while', '{"kind": "set_temporary", "node": "127.0.0.1:11007", "settings": {"repl-diskless-sync-delay": "0"}}', '["127.0.0.1:11007"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:16.953447+00', '2027-01-10 07:47:16.986858+00'),
	('01a2fe90-e044-7494-91f4-23fc3b2bfba7', 'rewrite_config:127.0.0.1:11007', 3, 'rewrite_config', 'Write the settings of 127.0.0.1:11007 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11007"}', '["127.0.0.1:11007"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:17.289925+00', '2027-01-10 07:47:17.321191+00'),
	('01a2fe90-e044-7494-91f4-23fc3b2bfba7', 'configure:127.0.0.1:11006', 0, 'configure', 'Set maxmemory-policy to nonsense on 127.0.0.1:11006', '{"kind": "configure", "node": "127.0.0.1:11006", "login": false, "settings": {"maxmemory-policy": "nonsense"}}', '["127.0.0.1:11006"]', '[]', 'failed', 1, NULL, '{"code": "rejected", "node": "127.0.0.1:11006", "message": "ERR CONFIG SET failed (possibly related to argument ''maxmemory-policy'') - argument(s) must be one of the following: volatile-lru, volatile-lfu, volatile-random, volatile-ttl, allkeys-lru, allkeys-lfu, allkeys-random, noeviction", "recovery": "The servers do not take this value, so a retry cannot help, and other plans fail on it too. Set a value that they take (apply_settings), or revert to the version before it."}', '2027-01-10 07:47:17.250036+00', '2027-01-10 07:47:17.260473+00'),
	('01a2fe91-92f6-7362-9d00-a8eb7956b55b', 'keep_clients_out:127.0.0.1:11028', 0, 'keep_clients_out', 'Keep applications from the keys of 127.0.0.1:11028', '{"kind": "keep_clients_out", "node": "127.0.0.1:11028"}', '["127.0.0.1:11028"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:48:03.026638+00', '2027-01-10 07:48:03.1036+00'),
	('01a2fe90-ecfa-70b7-b89e-91c0c9fa2463', 'hold_back:127.0.0.1:11007', 0, 'hold_back', 'Keep 127.0.0.1:11007 from syncing with its emptied primary', '{"kind": "hold_back", "node": "127.0.0.1:11007"}', '["127.0.0.1:11007"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:20.542798+00', '2027-01-10 07:47:20.583813+00'),
	('01a2fe90-ecfa-70b7-b89e-91c0c9fa2463', 'rewrite_config:127.0.0.1:11007', 1, 'rewrite_config', 'Write the settings of 127.0.0.1:11007 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11007"}', '["127.0.0.1:11007"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:20.5845+00', '2027-01-10 07:47:20.633992+00'),
	('01a2fe91-3e0a-754c-971c-1a1101b26221', 'move_slots:127.0.0.1:11016:127.0.0.1:11018', 4, 'move_slots', 'Move 1366 slots from 127.0.0.1:11016 to 127.0.0.1:11018', '{"to": {"id": "7aa0bc312bf4dd0f4210d1e178998fdb8159350c", "address": "127.0.0.1:11018"}, "big": [], "how": "copy", "from": {"id": "f9f4d794872511b823f57cde8d5393d07b0ce8e2", "address": "127.0.0.1:11016"}, "kind": "move_slots", "slots": "15018-16383", "max_latency_ms": 5}', '["127.0.0.1:11016", "127.0.0.1:11018"]', '[]', 'done', 1, '{"done": 5, "unit": "keys", "total": 5, "eta_seconds": 0.0, "rate_per_second": 11.982281015025446}', NULL, '2027-01-10 07:47:43.337899+00', '2027-01-10 07:47:43.884371+00'),
	('01a2fe91-3e0a-754c-971c-1a1101b26221', 'move_slots:127.0.0.1:11014:127.0.0.1:11018', 5, 'move_slots', 'Move 1365 slots from 127.0.0.1:11014 to 127.0.0.1:11018', '{"to": {"id": "7aa0bc312bf4dd0f4210d1e178998fdb8159350c", "address": "127.0.0.1:11018"}, "big": [], "how": "copy", "from": {"id": "8da0a39897e59ba8f3c840932302695bbb9709db", "address": "127.0.0.1:11014"}, "kind": "move_slots", "slots": "4096-5460", "max_latency_ms": 5}', '["127.0.0.1:11014", "127.0.0.1:11018"]', '[]', 'done', 1, '{"done": 1365, "unit": "slots", "total": 1365, "eta_seconds": 0.0, "rate_per_second": 2442.061290800605}', NULL, '2027-01-10 07:47:43.885397+00', '2027-01-10 07:47:44.561968+00'),
	('01a2fe91-6441-7484-a225-bb3cd46a1f20', 'follow:127.0.0.1:11023', 2, 'follow', 'Make 127.0.0.1:11023 a replica of 127.0.0.1:11022', '{"kind": "follow", "node": "127.0.0.1:11023", "primary": "127.0.0.1:11022"}', '["127.0.0.1:11023"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:51.438867+00', '2027-01-10 07:47:51.515245+00'),
	('01a2fe90-e044-7494-91f4-23fc3b2bfba7', 'configure:127.0.0.1:11007', 1, 'configure', 'Set maxmemory-policy to nonsense on 127.0.0.1:11007', '{"kind": "configure", "node": "127.0.0.1:11007", "login": false, "settings": {"maxmemory-policy": "nonsense"}}', '["127.0.0.1:11007"]', '[]', 'failed', 1, NULL, '{"code": "rejected", "node": "127.0.0.1:11006", "message": "ERR CONFIG SET failed (possibly related to argument ''maxmemory-policy'') - argument(s) must be one of the following: volatile-lru, volatile-lfu, volatile-random, volatile-ttl, allkeys-lru, allkeys-lfu, allkeys-random, noeviction", "recovery": "The servers do not take this value, so a retry cannot help, and other plans fail on it too. Set a value that they take (apply_settings), or revert to the version before it."}', '2027-01-10 07:47:17.250088+00', '2027-01-10 07:47:17.260473+00'),
	('01a2fe90-ecfd-736b-9846-5b76bf2b2efe', 'await_sync:127.0.0.1:11007', 0, 'await_sync', 'Wait until 127.0.0.1:11007 has the data of 127.0.0.1:11006', '{"kind": "await_sync", "node": "127.0.0.1:11007", "primary": "127.0.0.1:11006"}', '["127.0.0.1:11007"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2fe90-ee6f-74ab-a3ce-292e34fd474f', 'follow:127.0.0.1:11009', 0, 'follow', 'Make 127.0.0.1:11009 a replica of 127.0.0.1:11008', '{"kind": "follow", "node": "127.0.0.1:11009", "primary": "127.0.0.1:11008"}', '["127.0.0.1:11009"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:20.981656+00', '2027-01-10 07:47:21.037036+00'),
	('01a2fe90-ee6f-74ab-a3ce-292e34fd474f', 'follow:127.0.0.1:11010', 1, 'follow', 'Make 127.0.0.1:11010 a replica of 127.0.0.1:11008', '{"kind": "follow", "node": "127.0.0.1:11010", "primary": "127.0.0.1:11008"}', '["127.0.0.1:11010"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:20.981729+00', '2027-01-10 07:47:21.037124+00'),
	('01a2fe90-ee6f-74ab-a3ce-292e34fd474f', 'await_sync:127.0.0.1:11009', 4, 'await_sync', 'Wait until 127.0.0.1:11009 has the data of 127.0.0.1:11008', '{"kind": "await_sync", "node": "127.0.0.1:11009", "primary": "127.0.0.1:11008"}', '["127.0.0.1:11009"]', '[]', 'done', 1, '{"done": 0, "unit": "nodes", "total": 1, "eta_seconds": null, "rate_per_second": null}', NULL, '2027-01-10 07:47:21.038336+00', '2027-01-10 07:47:21.101343+00'),
	('01a2fe90-ee6f-74ab-a3ce-292e34fd474f', 'rewrite_config:127.0.0.1:11009', 2, 'rewrite_config', 'Write the settings of 127.0.0.1:11009 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11009"}', '["127.0.0.1:11009"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:21.104698+00', '2027-01-10 07:47:21.161074+00'),
	('01a2fe90-ee6f-74ab-a3ce-292e34fd474f', 'rewrite_config:127.0.0.1:11010', 3, 'rewrite_config', 'Write the settings of 127.0.0.1:11010 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11010"}', '["127.0.0.1:11010"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:21.104788+00', '2027-01-10 07:47:21.161167+00'),
	('01a2fe90-f24f-72fc-a611-c51a4797cb76', 'rewrite_config:127.0.0.1:11009', 2, 'rewrite_config', 'Write the settings of 127.0.0.1:11009 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11009"}', '["127.0.0.1:11009"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:22.091366+00', '2027-01-10 07:47:22.149398+00'),
	('01a2fe90-f043-7077-bb84-6456896edcb8', 'follow:127.0.0.1:11012', 0, 'follow', 'Make 127.0.0.1:11012 a replica of 127.0.0.1:11011', '{"kind": "follow", "node": "127.0.0.1:11012", "primary": "127.0.0.1:11011"}', '["127.0.0.1:11012"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:21.441357+00', '2027-01-10 07:47:21.498844+00'),
	('01a2fe90-f24f-72fc-a611-c51a4797cb76', 'hand_over:127.0.0.1:11009', 0, 'hand_over', 'Make 127.0.0.1:11009 primary in place of 127.0.0.1:11008', '{"to": "127.0.0.1:11009", "from": "127.0.0.1:11008", "kind": "hand_over", "index": 0, "shard": "95457cd4-6447-5a94-9aae-dd850a0f2551", "method": "graceful", "others": ["127.0.0.1:11010"], "restarts": false, "expected_ms": 10}', '["127.0.0.1:11009", "127.0.0.1:11008", "127.0.0.1:11010"]', '["write_pause:127.0.0.1:11008"]', 'done', 1, NULL, NULL, '2027-01-10 07:47:21.946559+00', '2027-01-10 07:47:22.03669+00'),
	('01a2fe90-f043-7077-bb84-6456896edcb8', 'rewrite_config:127.0.0.1:11012', 1, 'rewrite_config', 'Write the settings of 127.0.0.1:11012 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11012"}', '["127.0.0.1:11012"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:21.50037+00', '2027-01-10 07:47:21.554321+00'),
	('01a2fe90-f1eb-73f6-81fe-ac0b462c274a', 'follow:127.0.0.1:11013', 0, 'follow', 'Make 127.0.0.1:11013 a replica of 127.0.0.1:11011', '{"kind": "follow", "node": "127.0.0.1:11013", "primary": "127.0.0.1:11011"}', '["127.0.0.1:11013"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2fe90-f1eb-73f6-81fe-ac0b462c274a', 'rewrite_config:127.0.0.1:11013', 1, 'rewrite_config', 'Write the settings of 127.0.0.1:11013 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11013"}', '["127.0.0.1:11013"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2fe90-f24f-72fc-a611-c51a4797cb76', 'rewrite_config:127.0.0.1:11008', 3, 'rewrite_config', 'Write the settings of 127.0.0.1:11008 to its config file, and disconnect its clients', '{"kind": "rewrite_config", "node": "127.0.0.1:11008", "drops_clients": true}', '["127.0.0.1:11008"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:22.091312+00', '2027-01-10 07:47:22.149454+00'),
	('01a2fe90-f24f-72fc-a611-c51a4797cb76', 'release_writes:127.0.0.1:11008', 1, 'release_writes', 'Let writes to 127.0.0.1:11008 go on', '{"kind": "release_writes", "node": "127.0.0.1:11008", "pauses": [{"until": "2027-01-10T07:47:26.928014070Z"}]}', '["127.0.0.1:11008"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:22.037665+00', '2027-01-10 07:47:22.090258+00'),
	('01a2fe90-fd54-738f-8947-4c7446ca1f13', 'rewrite_config:127.0.0.1:11008', 1, 'rewrite_config', 'Write the settings of 127.0.0.1:11008 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11008"}', '["127.0.0.1:11008"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:24.936818+00', '2027-01-10 07:47:25.05163+00'),
	('01a2fe90-fd54-738f-8947-4c7446ca1f13', 'hand_over:127.0.0.1:11008', 0, 'hand_over', 'Make 127.0.0.1:11008 primary in place of 127.0.0.1:11009, without asking it', '{"to": "127.0.0.1:11008", "from": "127.0.0.1:11009", "kind": "hand_over", "index": 0, "shard": "95457cd4-6447-5a94-9aae-dd850a0f2551", "method": "force", "others": ["127.0.0.1:11010"], "restarts": false, "expected_ms": null}', '["127.0.0.1:11008", "127.0.0.1:11009", "127.0.0.1:11010"]', '["lost_writes:127.0.0.1:11009"]', 'done', 1, NULL, NULL, '2027-01-10 07:47:24.826883+00', '2027-01-10 07:47:24.93395+00'),
	('01a2fe90-f24f-72fc-a611-c51a4797cb76', 'rewrite_config:127.0.0.1:11010', 4, 'rewrite_config', 'Write the settings of 127.0.0.1:11010 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11010"}', '["127.0.0.1:11010"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:22.091376+00', '2027-01-10 07:47:22.149463+00'),
	('01a2fe90-fd54-738f-8947-4c7446ca1f13', 'rewrite_config:127.0.0.1:11010', 2, 'rewrite_config', 'Write the settings of 127.0.0.1:11010 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11010"}', '["127.0.0.1:11010"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:24.936936+00', '2027-01-10 07:47:25.051695+00'),
	('01a2fe91-2c7d-7392-97d9-169dd3f8b40f', 'set_temporary:127.0.0.1:11014', 0, 'set_temporary', 'Set cluster-node-timeout to 500 and repl-diskless-sync-delay to 0 on 127.0.0.1:11014 for a while', '{"kind": "set_temporary", "node": "127.0.0.1:11014", "settings": {"cluster-node-timeout": "500", "repl-diskless-sync-delay": "0"}}', '["127.0.0.1:11014"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:36.975023+00', '2027-01-10 07:47:37.057741+00'),
	('01a2fe91-4f6a-702c-9adf-5b6433b8920d', 'set_temporary:127.0.0.1:11018', 0, 'set_temporary', 'Set cluster-allow-replica-migration to no on 127.0.0.1:11018 for a while', '{"kind": "set_temporary", "node": "127.0.0.1:11018", "settings": {"cluster-allow-replica-migration": "no"}}', '["127.0.0.1:11018"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2fe91-3866-74b3-b06d-e509a4511806', 'replicate:127.0.0.1:11017', 2, 'replicate', 'Make 127.0.0.1:11017 a replica of 127.0.0.1:11014', '{"kind": "replicate", "node": "127.0.0.1:11017", "tells": ["127.0.0.1:11014", "127.0.0.1:11015", "127.0.0.1:11016"], "primary": "127.0.0.1:11014"}', '["127.0.0.1:11017"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:40.314166+00', '2027-01-10 07:47:40.450216+00'),
	('01a2fe91-5b00-773b-a47c-dc3c9a01cee7', 'configure:127.0.0.1:11021', 0, 'configure', 'Set maxmemory to 64mb, the replication login on 127.0.0.1:11021', '{"kind": "configure", "node": "127.0.0.1:11021", "login": true, "settings": {"maxmemory": "64mb"}}', '["127.0.0.1:11021"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2fe91-2c7d-7392-97d9-169dd3f8b40f', 'set_temporary:127.0.0.1:11016', 2, 'set_temporary', 'Set cluster-node-timeout to 500 and repl-diskless-sync-delay to 0 on 127.0.0.1:11016 for a while', '{"kind": "set_temporary", "node": "127.0.0.1:11016", "settings": {"cluster-node-timeout": "500", "repl-diskless-sync-delay": "0"}}', '["127.0.0.1:11016"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:36.975098+00', '2027-01-10 07:47:37.057811+00'),
	('01a2fe91-2c7d-7392-97d9-169dd3f8b40f', 'await_agreement', 8, 'await_agreement', 'Wait until all 3 nodes agree and replicate', '{"kind": "await_agreement", "members": ["127.0.0.1:11014", "127.0.0.1:11015", "127.0.0.1:11016"]}', '["127.0.0.1:11014", "127.0.0.1:11015", "127.0.0.1:11016"]', '[]', 'done', 1, '{"done": 2, "unit": "nodes", "total": 3, "eta_seconds": null, "rate_per_second": null}', NULL, '2027-01-10 07:47:37.199954+00', '2027-01-10 07:47:38.555345+00'),
	('01a2fe91-92f6-7362-9d00-a8eb7956b55b', 'let_clients_in:127.0.0.1:11028', 2, 'let_clients_in', 'Let applications use the keys of 127.0.0.1:11028 again', '{"kind": "let_clients_in", "node": "127.0.0.1:11028", "marks": [{"mark": "clients_out", "run_id": "ac057afd320607d3d4dbeef11108df224de6d2de"}, {"mark": "keys_taken", "users": {"default": ["~*"]}, "replid": "609f51ad12334d3a6827a748d2db968493adb347"}], "half_restored": null}', '["127.0.0.1:11028"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:48:03.236684+00', '2027-01-10 07:48:03.282502+00'),
	('01a2fe91-2c7d-7392-97d9-169dd3f8b40f', 'claim_slots:127.0.0.1:11014', 3, 'claim_slots', 'Assign slots 0-5460 to 127.0.0.1:11014', '{"kind": "claim_slots", "node": "127.0.0.1:11014", "epoch": 1, "slots": "0-5460"}', '["127.0.0.1:11014"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:37.058528+00', '2027-01-10 07:47:37.102905+00'),
	('01a2fe91-2c7d-7392-97d9-169dd3f8b40f', 'claim_slots:127.0.0.1:11015', 4, 'claim_slots', 'Assign slots 5461-10921 to 127.0.0.1:11015', '{"kind": "claim_slots", "node": "127.0.0.1:11015", "epoch": 2, "slots": "5461-10921"}', '["127.0.0.1:11015"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:37.058564+00', '2027-01-10 07:47:37.102952+00'),
	('01a2fe91-2c7d-7392-97d9-169dd3f8b40f', 'claim_slots:127.0.0.1:11016', 5, 'claim_slots', 'Assign slots 10922-16383 to 127.0.0.1:11016', '{"kind": "claim_slots", "node": "127.0.0.1:11016", "epoch": 3, "slots": "10922-16383"}', '["127.0.0.1:11016"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:37.058573+00', '2027-01-10 07:47:37.102958+00'),
	('01a2fe91-92f6-7362-9d00-a8eb7956b55b', 'load_data', 1, 'load_data', 'Restore the manual backup of ledger at 2027-01-10T07:47:59Z (keys: 2)', '{"held": 1, "kind": "load_data", "term": {"keys": [], "backup": "01a2fe91-868a-766b-99c9-0cf1a858bbd0", "replays": [], "asked_at": "2027-01-10T07:48:02.919065381Z", "existing": "discard", "expiries": "original", "state_of": "2027-01-10T07:47:59.798610053Z", "described": "the manual backup of ledger at 2027-01-10T07:47:59Z (keys: 2)", "may_evict": false, "is_in_place": true, "keeps_clients_out": true, "has_foreign_functions": false}, "shards": 1, "members": ["127.0.0.1:11028"], "topology": "ledger", "primaries": [["127.0.0.1:11028", ""]]}', '["127.0.0.1:11028"]', '["overwrite:ledger"]', 'done', 1, NULL, NULL, '2027-01-10 07:48:03.152703+00', '2027-01-10 07:48:03.234493+00'),
	('01a2fe91-2c7d-7392-97d9-169dd3f8b40f', 'restore_settings:127.0.0.1:11014', 9, 'restore_settings', 'Restore cluster-node-timeout (1000) on 127.0.0.1:11014', '{"kind": "restore_settings", "node": "127.0.0.1:11014", "settings": {"cluster-node-timeout": "1000"}}', '["127.0.0.1:11014"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:38.557539+00', '2027-01-10 07:47:38.643766+00'),
	('01a2fe91-2c7d-7392-97d9-169dd3f8b40f', 'meet:127.0.0.1:11014', 6, 'meet', 'Introduce 127.0.0.1:11014 to 2 other nodes', '{"kind": "meet", "node": "127.0.0.1:11014", "others": ["127.0.0.1:11015", "127.0.0.1:11016"]}', '["127.0.0.1:11014"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:37.103595+00', '2027-01-10 07:47:37.308774+00'),
	('01a2fe91-2c7d-7392-97d9-169dd3f8b40f', 'meet:127.0.0.1:11015', 7, 'meet', 'Introduce 127.0.0.1:11015 to 127.0.0.1:11016', '{"kind": "meet", "node": "127.0.0.1:11015", "others": ["127.0.0.1:11016"]}', '["127.0.0.1:11015"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:37.103635+00', '2027-01-10 07:47:37.308829+00'),
	('01a2fe91-2c7d-7392-97d9-169dd3f8b40f', 'restore_settings:127.0.0.1:11015', 10, 'restore_settings', 'Restore cluster-node-timeout (1000) on 127.0.0.1:11015', '{"kind": "restore_settings", "node": "127.0.0.1:11015", "settings": {"cluster-node-timeout": "1000"}}', '["127.0.0.1:11015"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:38.557595+00', '2027-01-10 07:47:38.643856+00'),
	('01a2fe91-2c7d-7392-97d9-169dd3f8b40f', 'restore_settings:127.0.0.1:11016', 11, 'restore_settings', 'Restore cluster-node-timeout (1000) on 127.0.0.1:11016', '{"kind": "restore_settings", "node": "127.0.0.1:11016", "settings": {"cluster-node-timeout": "1000"}}', '["127.0.0.1:11016"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:38.557607+00', '2027-01-10 07:47:38.643862+00'),
	('01a2fe91-5e95-75ad-b1c2-a19379d0e73f', 'restart_node:127.0.0.1:11020', 0, 'restart_node', 'Have somebody restart 127.0.0.1:11020', '{"how": "wait_for_operator", "host": "127.0.0.1", "kind": "restart_node", "node": "127.0.0.1:11020", "zone": "b", "alone": false, "run_id": "df1baea2214e358c18555cfa400349604a9e1942", "demoted_in": "af445b95-24da-530d-a2f2-313744fc1796"}', '["127.0.0.1:11020"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2fe91-5e95-75ad-b1c2-a19379d0e73f', 'hand_over:127.0.0.1:11020', 1, 'hand_over', 'Make 127.0.0.1:11020 primary in place of 127.0.0.1:11019', '{"to": "127.0.0.1:11020", "from": "127.0.0.1:11019", "kind": "hand_over", "index": 0, "shard": "af445b95-24da-530d-a2f2-313744fc1796", "method": "graceful", "others": [], "restarts": true, "expected_ms": 10}', '["127.0.0.1:11020", "127.0.0.1:11019"]', '["write_pause:127.0.0.1:11019"]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2fe91-5e95-75ad-b1c2-a19379d0e73f', 'release_writes:127.0.0.1:11019', 2, 'release_writes', 'Let writes to 127.0.0.1:11019 go on', '{"kind": "release_writes", "node": "127.0.0.1:11019", "pauses": [{"until": "2027-01-10T07:47:54.448729425Z"}]}', '["127.0.0.1:11019"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2fe91-5e95-75ad-b1c2-a19379d0e73f', 'rewrite_config:127.0.0.1:11020', 3, 'rewrite_config', 'Write the settings of 127.0.0.1:11020 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11020"}', '["127.0.0.1:11020"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2fe91-ab90-7168-80ad-2eecf136f68f', 'set_temporary:127.0.0.1:11019', 1, 'set_temporary', 'Set repl-diskless-sync-delay to 0 on 127.0.0.1:11019 for a while', '{"kind": "set_temporary", "node": "127.0.0.1:11019", "settings": {"repl-diskless-sync-delay": "0"}}', '["127.0.0.1:11019"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2fe91-ab90-7168-80ad-2eecf136f68f', 'follow:127.0.0.1:11021', 2, 'follow', 'Make 127.0.0.1:11021 a replica of 127.0.0.1:11019', '{"kind": "follow", "node": "127.0.0.1:11021", "primary": "127.0.0.1:11019"}', '["127.0.0.1:11021"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2fe91-ab90-7168-80ad-2eecf136f68f', 'restore_settings:127.0.0.1:11019', 3, 'restore_settings', 'Restore repl-diskless-sync-delay (2) on 127.0.0.1:11019', '{"kind": "restore_settings", "node": "127.0.0.1:11019", "settings": {"repl-diskless-sync-delay": "2"}}', '["127.0.0.1:11019"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2fe91-ab90-7168-80ad-2eecf136f68f', 'configure:127.0.0.1:11021', 0, 'configure', 'Set maxmemory to 64mb, the replication login on 127.0.0.1:11021', '{"kind": "configure", "node": "127.0.0.1:11021", "login": true, "settings": {"maxmemory": "64mb"}}', '["127.0.0.1:11021"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:48:09.414613+00', '2027-01-10 07:48:09.446618+00'),
	('01a2fe91-3866-74b3-b06d-e509a4511806', 'meet:127.0.0.1:11014', 0, 'meet', 'Introduce 127.0.0.1:11014 to 3 other nodes', '{"kind": "meet", "node": "127.0.0.1:11014", "others": ["127.0.0.1:11017", "127.0.0.1:11015", "127.0.0.1:11016"]}', '["127.0.0.1:11014"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:40.092766+00', '2027-01-10 07:47:40.311088+00'),
	('01a2fe91-3866-74b3-b06d-e509a4511806', 'meet:127.0.0.1:11017', 1, 'meet', 'Introduce 127.0.0.1:11017 to 2 other nodes', '{"kind": "meet", "node": "127.0.0.1:11017", "others": ["127.0.0.1:11015", "127.0.0.1:11016"]}', '["127.0.0.1:11017"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:40.092892+00', '2027-01-10 07:47:40.31117+00'),
	('01a2fe91-3866-74b3-b06d-e509a4511806', 'await_agreement', 3, 'await_agreement', 'Wait until all 4 nodes agree and replicate', '{"kind": "await_agreement", "members": ["127.0.0.1:11014", "127.0.0.1:11017", "127.0.0.1:11015", "127.0.0.1:11016"]}', '["127.0.0.1:11014", "127.0.0.1:11017", "127.0.0.1:11015", "127.0.0.1:11016"]', '[]', 'done', 1, '{"done": 3, "unit": "nodes", "total": 4, "eta_seconds": null, "rate_per_second": null}', NULL, '2027-01-10 07:47:40.19913+00', '2027-01-10 07:47:40.602494+00'),
	('01a2fe91-52f6-7251-a7c1-40e179f83cb5', 'set_temporary:127.0.0.1:11019', 0, 'set_temporary', 'Set repl-diskless-sync-delay to 0 on 127.0.0.1:11019 for a while', '{"kind": "set_temporary", "node": "127.0.0.1:11019", "settings": {"repl-diskless-sync-delay": "0"}}', '["127.0.0.1:11019"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:46.803887+00', '2027-01-10 07:47:46.90233+00'),
	('01a2fe91-95d8-71c2-ab48-2b041a017fbf', 'keep_clients_out:127.0.0.1:11029', 0, 'keep_clients_out', 'Keep applications from the keys of 127.0.0.1:11029', '{"kind": "keep_clients_out", "node": "127.0.0.1:11029"}', '["127.0.0.1:11029"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:48:03.747969+00', '2027-01-10 07:48:03.805694+00'),
	('01a2fe91-95d8-71c2-ab48-2b041a017fbf', 'begin_copy', 1, 'begin_copy', 'Keep mirror a copy of ledger', '{"copy": {"source": {"topology": "ledger"}, "asked_at": "2027-01-10T07:48:03.665551886Z", "copies_functions": true}, "held": 0, "kind": "begin_copy", "members": ["127.0.0.1:11029"], "outdated": [], "topology": "mirror", "overwritten": [], "has_foreign_functions": false}', '["127.0.0.1:11029"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:48:03.806919+00', '2027-01-10 07:48:03.895271+00'),
	('01a2fe91-a377-76dc-8ed9-adc7417499ed', 'rewrite_config:127.0.0.1:11030', 2, 'rewrite_config', 'Write the settings of 127.0.0.1:11030 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11030", "after_aof": true}', '["127.0.0.1:11030"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:48:07.685394+00', '2027-01-10 07:48:07.908057+00'),
	('01a2fe91-a377-76dc-8ed9-adc7417499ed', 'give_user:tenant-app-a2238a12:127.0.0.1:11030', 0, 'give_user', 'Give 127.0.0.1:11030 the user of `tenant-app-a2238a12` with its rights', '{"kind": "give_user", "node": "127.0.0.1:11030", "user": {"rules": "~* &* +@read +@connection +@transaction +@write +@pubsub +@scripting -@dangerous +info +role +time +cluster|slots +cluster|shards +cluster|nodes +cluster|info", "credential": "tenant-app-a2238a12"}}', '["127.0.0.1:11030"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:48:07.416832+00', '2027-01-10 07:48:07.535023+00'),
	('01a2fe91-a377-76dc-8ed9-adc7417499ed', 'give_user:tenant-app-a2238a12:127.0.0.1:11031', 1, 'give_user', 'Give 127.0.0.1:11031 the user of `tenant-app-a2238a12` with its rights', '{"kind": "give_user", "node": "127.0.0.1:11031", "user": {"rules": "~* &* +@read +@connection +@transaction +@write +@pubsub +@scripting -@dangerous +info +role +time +cluster|slots +cluster|shards +cluster|nodes +cluster|info", "credential": "tenant-app-a2238a12"}}', '["127.0.0.1:11031"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:48:07.535663+00', '2027-01-10 07:48:07.684502+00'),
	('01a2fe91-a377-76dc-8ed9-adc7417499ed', 'rewrite_config:127.0.0.1:11031', 3, 'rewrite_config', 'Write the settings of 127.0.0.1:11031 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11031", "after_aof": true}', '["127.0.0.1:11031"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:48:07.685471+00', '2027-01-10 07:48:07.908101+00'),
	('01a2fe91-3e0a-754c-971c-1a1101b26221', 'move_slots:127.0.0.1:11015:127.0.0.1:11018', 6, 'move_slots', 'Move 1365 slots from 127.0.0.1:11015 to 127.0.0.1:11018', '{"to": {"id": "7aa0bc312bf4dd0f4210d1e178998fdb8159350c", "address": "127.0.0.1:11018"}, "big": [], "how": "copy", "from": {"id": "69d653c65ac23a79e1857fa8de80f1d91b4792e3", "address": "127.0.0.1:11015"}, "kind": "move_slots", "slots": "9557-10921", "max_latency_ms": 5}', '["127.0.0.1:11015", "127.0.0.1:11018"]', '[]', 'done', 1, '{"done": 4, "unit": "keys", "total": 4, "eta_seconds": 0.0, "rate_per_second": 14.547562249173433}', NULL, '2027-01-10 07:47:44.562866+00', '2027-01-10 07:47:44.951329+00'),
	('01a2fe91-3e0a-754c-971c-1a1101b26221', 'await_agreement', 7, 'await_agreement', 'Wait until all 5 nodes agree and replicate', '{"kind": "await_agreement", "members": ["127.0.0.1:11014", "127.0.0.1:11017", "127.0.0.1:11015", "127.0.0.1:11016", "127.0.0.1:11018"]}', '["127.0.0.1:11014", "127.0.0.1:11017", "127.0.0.1:11015", "127.0.0.1:11016", "127.0.0.1:11018"]', '[]', 'skipped', 0, NULL, NULL, NULL, '2027-01-10 07:47:44.971093+00'),
	('01a2fe91-5bdd-725c-a333-8ea1a63bf7bc', 'leave:127.0.0.1:11020', 0, 'leave', 'Take 127.0.0.1:11020 out of the topology', '{"kind": "leave", "node": "127.0.0.1:11020", "primary": "127.0.0.1:11019", "identity": "df1baea2214e358c18555cfa400349604a9e1942", "unreplicated_shard": 0}', '["127.0.0.1:11020"]', '["redundancy:shard-0"]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2fe91-5bdd-725c-a333-8ea1a63bf7bc', 'rewrite_config:127.0.0.1:11020', 1, 'rewrite_config', 'Write the settings of 127.0.0.1:11020 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11020"}', '["127.0.0.1:11020"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2fe91-b38b-757a-af84-410557c0410e', 'move_slots:127.0.0.1:11016:127.0.0.1:11015', 0, 'move_slots', 'Move 100 slots from 127.0.0.1:11016 to 127.0.0.1:11015', '{"to": {"id": "69d653c65ac23a79e1857fa8de80f1d91b4792e3", "address": "127.0.0.1:11015"}, "big": [], "how": "copy", "from": {"id": "f9f4d794872511b823f57cde8d5393d07b0ce8e2", "address": "127.0.0.1:11016"}, "kind": "move_slots", "slots": "14300-14399", "max_latency_ms": 5}', '["127.0.0.1:11016", "127.0.0.1:11015"]', '[]', 'running', 1, NULL, NULL, '2027-01-10 07:48:11.488274+00', NULL),
	('01a2fe91-a15b-7713-a304-eaa370146cd9', 'configure:127.0.0.1:11030', 0, 'configure', 'Set appendonly to yes, maxmemory to 64mb, maxmemory-policy to noeviction, repl-backlog-size to 2mb, the replication login on 127.0.0.1:11030', '{"kind": "configure", "node": "127.0.0.1:11030", "login": true, "settings": {"maxmemory": "64mb", "appendonly": "yes", "maxmemory-policy": "noeviction", "repl-backlog-size": "2mb"}}', '["127.0.0.1:11030"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:48:06.723932+00', '2027-01-10 07:48:06.762173+00'),
	('01a2fe91-a15b-7713-a304-eaa370146cd9', 'configure:127.0.0.1:11031', 1, 'configure', 'Set appendonly to yes, maxmemory to 64mb, maxmemory-policy to noeviction, repl-backlog-size to 2mb, the replication login on 127.0.0.1:11031', '{"kind": "configure", "node": "127.0.0.1:11031", "login": true, "settings": {"maxmemory": "64mb", "appendonly": "yes", "maxmemory-policy": "noeviction", "repl-backlog-size": "2mb"}}', '["127.0.0.1:11031"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:48:06.723992+00', '2027-01-10 07:48:06.76222+00'),
	('01a2fe91-a15b-7713-a304-eaa370146cd9', 'follow:127.0.0.1:11031', 2, 'follow', 'Make 127.0.0.1:11031 a replica of 127.0.0.1:11030', '{"kind": "follow", "node": "127.0.0.1:11031", "primary": "127.0.0.1:11030"}', '["127.0.0.1:11031"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:48:06.762826+00', '2027-01-10 07:48:06.802269+00'),
	('01a2fe91-a15b-7713-a304-eaa370146cd9', 'rewrite_config:127.0.0.1:11030', 3, 'rewrite_config', 'Write the settings of 127.0.0.1:11030 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11030", "after_aof": true}', '["127.0.0.1:11030"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:48:06.863296+00', '2027-01-10 07:48:06.916139+00'),
	('01a2fe91-a15b-7713-a304-eaa370146cd9', 'rewrite_config:127.0.0.1:11031', 4, 'rewrite_config', 'Write the settings of 127.0.0.1:11031 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11031", "after_aof": true}', '["127.0.0.1:11031"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:48:06.863344+00', '2027-01-10 07:48:06.916184+00'),
	('01a2fe91-3e0a-754c-971c-1a1101b26221', 'meet:127.0.0.1:11014', 0, 'meet', 'Introduce 127.0.0.1:11014 to 4 other nodes', '{"kind": "meet", "node": "127.0.0.1:11014", "others": ["127.0.0.1:11017", "127.0.0.1:11015", "127.0.0.1:11016", "127.0.0.1:11018"]}', '["127.0.0.1:11014"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:41.508652+00', '2027-01-10 07:47:41.708752+00'),
	('01a2fe91-3e0a-754c-971c-1a1101b26221', 'meet:127.0.0.1:11017', 1, 'meet', 'Introduce 127.0.0.1:11017 to 3 other nodes', '{"kind": "meet", "node": "127.0.0.1:11017", "others": ["127.0.0.1:11015", "127.0.0.1:11016", "127.0.0.1:11018"]}', '["127.0.0.1:11017"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:41.508839+00', '2027-01-10 07:47:41.708801+00'),
	('01a2fe91-3e0a-754c-971c-1a1101b26221', 'meet:127.0.0.1:11015', 2, 'meet', 'Introduce 127.0.0.1:11015 to 2 other nodes', '{"kind": "meet", "node": "127.0.0.1:11015", "others": ["127.0.0.1:11016", "127.0.0.1:11018"]}', '["127.0.0.1:11015"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:41.508854+00', '2027-01-10 07:47:41.708808+00'),
	('01a2fe91-3e0a-754c-971c-1a1101b26221', 'meet:127.0.0.1:11016', 3, 'meet', 'Introduce 127.0.0.1:11016 to 127.0.0.1:11018', '{"kind": "meet", "node": "127.0.0.1:11016", "others": ["127.0.0.1:11018"]}', '["127.0.0.1:11016"]', '[]', 'done', 1, '{"done": 0, "unit": "nodes", "total": 1, "eta_seconds": null, "rate_per_second": null}', NULL, '2027-01-10 07:47:41.508869+00', '2027-01-10 07:47:41.708813+00'),
	('01a2fe91-5d72-7076-aa36-1df3941667cc', 'reset_node:127.0.0.1:11020', 0, 'reset_node', 'Empty 127.0.0.1:11020', '{"kind": "reset_node", "node": "127.0.0.1:11020", "term": {"keys": 1, "run_id": "df1baea2214e358c18555cfa400349604a9e1942", "serves": false, "flushes": 0, "identity": "df1baea2214e358c18555cfa400349604a9e1942", "functions": false, "expired_keys": 0}}', '["127.0.0.1:11020"]', '["flush:127.0.0.1:11020"]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2fe91-5d72-7076-aa36-1df3941667cc', 'reset_node:127.0.0.1:11019', 1, 'reset_node', 'Empty 127.0.0.1:11019', '{"kind": "reset_node", "node": "127.0.0.1:11019", "term": {"keys": 1, "run_id": "5b4389236889267618de5726cc6a72838f9f2649", "serves": true, "flushes": 0, "identity": "5b4389236889267618de5726cc6a72838f9f2649", "functions": false, "expired_keys": 0}}', '["127.0.0.1:11019"]', '["flush:127.0.0.1:11019"]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2fe91-5d72-7076-aa36-1df3941667cc', 'rewrite_config:127.0.0.1:11020', 2, 'rewrite_config', 'Write the settings of 127.0.0.1:11020 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11020"}', '["127.0.0.1:11020"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2fe91-5d72-7076-aa36-1df3941667cc', 'rewrite_config:127.0.0.1:11019', 3, 'rewrite_config', 'Write the settings of 127.0.0.1:11019 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11019"}', '["127.0.0.1:11019"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2fe91-a15b-7713-a304-eaa370146cd9', 'await_sync:127.0.0.1:11031', 5, 'await_sync', 'Wait until 127.0.0.1:11031 has the data of 127.0.0.1:11030', '{"kind": "await_sync", "node": "127.0.0.1:11031", "primary": "127.0.0.1:11030"}', '["127.0.0.1:11031"]', '[]', 'done', 1, '{"done": 0, "unit": "nodes", "total": 1, "eta_seconds": null, "rate_per_second": null}', NULL, '2027-01-10 07:48:06.803239+00', '2027-01-10 07:48:06.862536+00'),
	('01a2fe91-4f6a-702c-9adf-5b6433b8920d', 'move_slots:127.0.0.1:11018:127.0.0.1:11014', 1, 'move_slots', 'Move 1366 slots from 127.0.0.1:11018 to 127.0.0.1:11014', '{"to": {"id": "8da0a39897e59ba8f3c840932302695bbb9709db", "address": "127.0.0.1:11014"}, "big": [], "how": "copy", "from": {"id": "7aa0bc312bf4dd0f4210d1e178998fdb8159350c", "address": "127.0.0.1:11018"}, "kind": "move_slots", "slots": "4096-5460,9557", "max_latency_ms": 5}', '["127.0.0.1:11018", "127.0.0.1:11014"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2fe91-4f6a-702c-9adf-5b6433b8920d', 'move_slots:127.0.0.1:11018:127.0.0.1:11015', 2, 'move_slots', 'Move 1365 slots from 127.0.0.1:11018 to 127.0.0.1:11015', '{"to": {"id": "69d653c65ac23a79e1857fa8de80f1d91b4792e3", "address": "127.0.0.1:11015"}, "big": [], "how": "copy", "from": {"id": "7aa0bc312bf4dd0f4210d1e178998fdb8159350c", "address": "127.0.0.1:11018"}, "kind": "move_slots", "slots": "9558-10921,15018", "max_latency_ms": 5}', '["127.0.0.1:11018", "127.0.0.1:11015"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2fe91-4f6a-702c-9adf-5b6433b8920d', 'move_slots:127.0.0.1:11018:127.0.0.1:11016', 3, 'move_slots', 'Move 1365 slots from 127.0.0.1:11018 to 127.0.0.1:11016', '{"to": {"id": "f9f4d794872511b823f57cde8d5393d07b0ce8e2", "address": "127.0.0.1:11016"}, "big": [], "how": "copy", "from": {"id": "7aa0bc312bf4dd0f4210d1e178998fdb8159350c", "address": "127.0.0.1:11018"}, "kind": "move_slots", "slots": "15019-16383", "max_latency_ms": 5}', '["127.0.0.1:11018", "127.0.0.1:11016"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2fe91-4f6a-702c-9adf-5b6433b8920d', 'restore_settings:127.0.0.1:11018', 4, 'restore_settings', 'Restore cluster-allow-replica-migration (yes) on 127.0.0.1:11018', '{"kind": "restore_settings", "node": "127.0.0.1:11018", "settings": {"cluster-allow-replica-migration": "yes"}}', '["127.0.0.1:11018"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2fe91-4f6a-702c-9adf-5b6433b8920d', 'leave:127.0.0.1:11018', 5, 'leave', 'Take 127.0.0.1:11018 out of the topology', '{"kind": "leave", "node": "127.0.0.1:11018", "identity": "7aa0bc312bf4dd0f4210d1e178998fdb8159350c", "unreplicated_shard": null}', '["127.0.0.1:11018"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2fe91-4f6a-702c-9adf-5b6433b8920d', 'forget:127.0.0.1:11014', 6, 'forget', 'Have 127.0.0.1:11014 forget the old identity of 127.0.0.1:11018', '{"ids": {"7aa0bc312bf4dd0f4210d1e178998fdb8159350c": "127.0.0.1:11018"}, "kind": "forget", "node": "127.0.0.1:11014"}', '["127.0.0.1:11014"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2fe91-4f6a-702c-9adf-5b6433b8920d', 'forget:127.0.0.1:11015', 7, 'forget', 'Have 127.0.0.1:11015 forget the old identity of 127.0.0.1:11018', '{"ids": {"7aa0bc312bf4dd0f4210d1e178998fdb8159350c": "127.0.0.1:11018"}, "kind": "forget", "node": "127.0.0.1:11015"}', '["127.0.0.1:11015"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2fe91-4f6a-702c-9adf-5b6433b8920d', 'forget:127.0.0.1:11016', 8, 'forget', 'Have 127.0.0.1:11016 forget the old identity of 127.0.0.1:11018', '{"ids": {"7aa0bc312bf4dd0f4210d1e178998fdb8159350c": "127.0.0.1:11018"}, "kind": "forget", "node": "127.0.0.1:11016"}', '["127.0.0.1:11016"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2fe91-4f6a-702c-9adf-5b6433b8920d', 'forget:127.0.0.1:11017', 9, 'forget', 'Have 127.0.0.1:11017 forget the old identity of 127.0.0.1:11018', '{"ids": {"7aa0bc312bf4dd0f4210d1e178998fdb8159350c": "127.0.0.1:11018"}, "kind": "forget", "node": "127.0.0.1:11017"}', '["127.0.0.1:11017"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2fe91-50fc-756d-9fde-0f2d1730baf1', 'move_slots:127.0.0.1:11015:127.0.0.1:11014', 0, 'move_slots', 'Move 819 slots from 127.0.0.1:11015 to 127.0.0.1:11014', '{"to": {"id": "8da0a39897e59ba8f3c840932302695bbb9709db", "address": "127.0.0.1:11014"}, "big": [], "how": "copy", "from": {"id": "69d653c65ac23a79e1857fa8de80f1d91b4792e3", "address": "127.0.0.1:11015"}, "kind": "move_slots", "slots": "8738-9556", "max_latency_ms": 5}', '["127.0.0.1:11015", "127.0.0.1:11014"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2fe91-50fc-756d-9fde-0f2d1730baf1', 'move_slots:127.0.0.1:11016:127.0.0.1:11014', 1, 'move_slots', 'Move 819 slots from 127.0.0.1:11016 to 127.0.0.1:11014', '{"to": {"id": "8da0a39897e59ba8f3c840932302695bbb9709db", "address": "127.0.0.1:11014"}, "big": [], "how": "copy", "from": {"id": "f9f4d794872511b823f57cde8d5393d07b0ce8e2", "address": "127.0.0.1:11016"}, "kind": "move_slots", "slots": "14199-15017", "max_latency_ms": 5}', '["127.0.0.1:11016", "127.0.0.1:11014"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2fe91-50fc-756d-9fde-0f2d1730baf1', 'move_slots:127.0.0.1:11018:127.0.0.1:11014', 2, 'move_slots', 'Move 819 slots from 127.0.0.1:11018 to 127.0.0.1:11014', '{"to": {"id": "8da0a39897e59ba8f3c840932302695bbb9709db", "address": "127.0.0.1:11014"}, "big": [], "how": "copy", "from": {"id": "7aa0bc312bf4dd0f4210d1e178998fdb8159350c", "address": "127.0.0.1:11018"}, "kind": "move_slots", "slots": "15565-16383", "max_latency_ms": 5}', '["127.0.0.1:11018", "127.0.0.1:11014"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2fe91-7944-71a6-aaa5-88aae70b79eb', 'watch:127.0.0.1:11024', 0, 'watch', 'Have 127.0.0.1:11024 watch `queue` with quorum 3, down-after-milliseconds 1000', '{"kind": "watch", "name": "queue", "login": false, "quorum": 3, "members": ["127.0.0.1:11022", "127.0.0.1:11023"], "options": {"down-after-milliseconds": 1000}, "primary": "127.0.0.1:11022", "sentinel": "127.0.0.1:11024"}', '["127.0.0.1:11024"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2fe91-7944-71a6-aaa5-88aae70b79eb', 'watch:127.0.0.1:11025', 1, 'watch', 'Have 127.0.0.1:11025 watch `queue` with quorum 3, down-after-milliseconds 1000', '{"kind": "watch", "name": "queue", "login": false, "quorum": 3, "members": ["127.0.0.1:11022", "127.0.0.1:11023"], "options": {"down-after-milliseconds": 1000}, "primary": "127.0.0.1:11022", "sentinel": "127.0.0.1:11025"}', '["127.0.0.1:11025"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2fe91-7944-71a6-aaa5-88aae70b79eb', 'watch:127.0.0.1:11026', 2, 'watch', 'Have 127.0.0.1:11026 watch `queue` with quorum 3, down-after-milliseconds 1000', '{"kind": "watch", "name": "queue", "login": false, "quorum": 3, "members": ["127.0.0.1:11022", "127.0.0.1:11023"], "options": {"down-after-milliseconds": 1000}, "primary": "127.0.0.1:11022", "sentinel": "127.0.0.1:11026"}', '["127.0.0.1:11026"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2fe91-7944-71a6-aaa5-88aae70b79eb', 'watch:127.0.0.1:11027', 3, 'watch', 'Have 127.0.0.1:11027 watch `queue` with quorum 3, down-after-milliseconds 1000', '{"kind": "watch", "name": "queue", "login": false, "quorum": 3, "members": ["127.0.0.1:11022", "127.0.0.1:11023"], "options": {"down-after-milliseconds": 1000}, "primary": "127.0.0.1:11022", "sentinel": "127.0.0.1:11027"}', '["127.0.0.1:11027"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2fe91-7944-71a6-aaa5-88aae70b79eb', 'await_watch', 4, 'await_watch', 'Wait until all 4 Sentinels know the deployment and could agree on a failover', '{"kind": "await_watch", "early": false, "watchers": {"name": "queue", "members": ["127.0.0.1:11022", "127.0.0.1:11023"], "sentinels": ["127.0.0.1:11024", "127.0.0.1:11025", "127.0.0.1:11026", "127.0.0.1:11027"]}}', '["127.0.0.1:11024", "127.0.0.1:11025", "127.0.0.1:11026", "127.0.0.1:11027"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2fe91-79e9-72b4-9f07-bce139830198', 'unwatch:127.0.0.1:11026', 0, 'unwatch', 'Have 127.0.0.1:11026 watch `queue` no more', '{"kind": "unwatch", "name": "queue", "sentinel": "127.0.0.1:11026"}', '["127.0.0.1:11026"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2fe91-5769-76e9-bb0a-000a76cc9513', 'rewrite_config:127.0.0.1:11019', 2, 'rewrite_config', 'Write the settings of 127.0.0.1:11019 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11019"}', '["127.0.0.1:11019"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:47.966099+00', '2027-01-10 07:47:48.06057+00'),
	('01a2fe91-52f6-7251-a7c1-40e179f83cb5', 'set_temporary:127.0.0.1:11020', 1, 'set_temporary', 'Set repl-diskless-sync-delay to 0 on 127.0.0.1:11020 for a while', '{"kind": "set_temporary", "node": "127.0.0.1:11020", "settings": {"repl-diskless-sync-delay": "0"}}', '["127.0.0.1:11020"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:46.803978+00', '2027-01-10 07:47:46.902414+00'),
	('01a2fe91-5769-76e9-bb0a-000a76cc9513', 'rewrite_config:127.0.0.1:11020', 3, 'rewrite_config', 'Write the settings of 127.0.0.1:11020 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11020"}', '["127.0.0.1:11020"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:47.966153+00', '2027-01-10 07:47:48.060631+00'),
	('01a2fe91-52f6-7251-a7c1-40e179f83cb5', 'follow:127.0.0.1:11020', 2, 'follow', 'Make 127.0.0.1:11020 a replica of 127.0.0.1:11019', '{"kind": "follow", "node": "127.0.0.1:11020", "primary": "127.0.0.1:11019"}', '["127.0.0.1:11020"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:46.903277+00', '2027-01-10 07:47:46.994985+00'),
	('01a2fe91-52f6-7251-a7c1-40e179f83cb5', 'restore_settings:127.0.0.1:11019', 3, 'restore_settings', 'Restore repl-diskless-sync-delay (2) on 127.0.0.1:11019', '{"kind": "restore_settings", "node": "127.0.0.1:11019", "settings": {"repl-diskless-sync-delay": "2"}}', '["127.0.0.1:11019"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:46.998194+00', '2027-01-10 07:47:47.055987+00'),
	('01a2fe91-52f6-7251-a7c1-40e179f83cb5', 'restore_settings:127.0.0.1:11020', 4, 'restore_settings', 'Restore repl-diskless-sync-delay (2) on 127.0.0.1:11020', '{"kind": "restore_settings", "node": "127.0.0.1:11020", "settings": {"repl-diskless-sync-delay": "2"}}', '["127.0.0.1:11020"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:46.998262+00', '2027-01-10 07:47:47.056044+00'),
	('01a2fe91-52f6-7251-a7c1-40e179f83cb5', 'rewrite_config:127.0.0.1:11020', 5, 'rewrite_config', 'Write the settings of 127.0.0.1:11020 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11020"}', '["127.0.0.1:11020"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:47.056748+00', '2027-01-10 07:47:47.257971+00'),
	('01a2fe91-a797-75ca-a52e-73b378142304', 'fail_over:127.0.0.1:11017', 0, 'fail_over', 'Make 127.0.0.1:11017 primary of shard 0 in place of 127.0.0.1:11014', '{"to": "127.0.0.1:11017", "from": "127.0.0.1:11014", "kind": "fail_over", "index": 0, "shard": "78819cf9-4cd0-5f4e-a940-36ad1c1b7996", "slots": "0-4095", "method": "graceful", "from_id": "8da0a39897e59ba8f3c840932302695bbb9709db", "expected_ms": 50}', '["127.0.0.1:11017", "127.0.0.1:11014"]', '["write_pause:127.0.0.1:11014"]', 'done', 1, '{"done": 0, "unit": "nodes", "total": 1, "eta_seconds": null, "rate_per_second": null}', NULL, '2027-01-10 07:48:08.459098+00', '2027-01-10 07:48:08.764471+00'),
	('01a2fe91-5769-76e9-bb0a-000a76cc9513', 'configure:127.0.0.1:11019', 0, 'configure', 'Set maxmemory to 64mb, the replication login on 127.0.0.1:11019', '{"kind": "configure", "node": "127.0.0.1:11019", "login": true, "settings": {"maxmemory": "64mb"}}', '["127.0.0.1:11019"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:47.862214+00', '2027-01-10 07:47:47.965234+00'),
	('01a2fe91-5769-76e9-bb0a-000a76cc9513', 'configure:127.0.0.1:11020', 1, 'configure', 'Set maxmemory to 64mb, the replication login on 127.0.0.1:11020', '{"kind": "configure", "node": "127.0.0.1:11020", "login": true, "settings": {"maxmemory": "64mb"}}', '["127.0.0.1:11020"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:47.862291+00', '2027-01-10 07:47:47.9653+00'),
	('01a2fe91-ad1b-77c4-90c3-a57472500e54', 'await_watch', 8, 'await_watch', 'Wait until all 3 Sentinels know the deployment and could agree on a failover', '{"kind": "await_watch", "early": false, "watchers": {"name": "queue", "members": ["127.0.0.1:11022", "127.0.0.1:11023"], "sentinels": ["127.0.0.1:11024", "127.0.0.1:11025", "127.0.0.1:11026"]}, "allows_ghosts": true}', '["127.0.0.1:11024", "127.0.0.1:11025", "127.0.0.1:11026"]', '[]', 'running', 2, '{"done": 0, "unit": "nodes", "total": 3, "eta_seconds": null, "rate_per_second": null}', NULL, '2027-01-10 07:48:10.912905+00', NULL),
	('01a2fe91-5b00-773b-a47c-dc3c9a01cee7', 'set_temporary:127.0.0.1:11019', 1, 'set_temporary', 'Set repl-diskless-sync-delay to 0 on 127.0.0.1:11019 for a while', '{"kind": "set_temporary", "node": "127.0.0.1:11019", "settings": {"repl-diskless-sync-delay": "0"}}', '["127.0.0.1:11019"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2fe91-5b00-773b-a47c-dc3c9a01cee7', 'follow:127.0.0.1:11021', 2, 'follow', 'Make 127.0.0.1:11021 a replica of 127.0.0.1:11019', '{"kind": "follow", "node": "127.0.0.1:11021", "primary": "127.0.0.1:11019"}', '["127.0.0.1:11021"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2fe91-5b00-773b-a47c-dc3c9a01cee7', 'restore_settings:127.0.0.1:11019', 3, 'restore_settings', 'Restore repl-diskless-sync-delay (2) on 127.0.0.1:11019', '{"kind": "restore_settings", "node": "127.0.0.1:11019", "settings": {"repl-diskless-sync-delay": "2"}}', '["127.0.0.1:11019"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2fe91-5b00-773b-a47c-dc3c9a01cee7', 'rewrite_config:127.0.0.1:11021', 4, 'rewrite_config', 'Write the settings of 127.0.0.1:11021 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11021"}', '["127.0.0.1:11021"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2fe91-5b00-773b-a47c-dc3c9a01cee7', 'leave:127.0.0.1:11020', 5, 'leave', 'Take 127.0.0.1:11020 out of the topology', '{"kind": "leave", "node": "127.0.0.1:11020", "primary": "127.0.0.1:11019", "identity": "df1baea2214e358c18555cfa400349604a9e1942", "unreplicated_shard": null}', '["127.0.0.1:11020"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2fe91-5b00-773b-a47c-dc3c9a01cee7', 'rewrite_config:127.0.0.1:11020', 6, 'rewrite_config', 'Write the settings of 127.0.0.1:11020 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11020"}', '["127.0.0.1:11020"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2fe91-7cc1-76dd-8cc7-c4c79a543182', 'configure:127.0.0.1:11022', 0, 'configure', 'Set maxmemory-samples to 7 on 127.0.0.1:11022', '{"kind": "configure", "node": "127.0.0.1:11022", "login": false, "settings": {"maxmemory-samples": "7"}}', '["127.0.0.1:11022"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:57.574498+00', '2027-01-10 07:47:57.62605+00'),
	('01a2fe91-7cc1-76dd-8cc7-c4c79a543182', 'configure:127.0.0.1:11023', 1, 'configure', 'Set maxmemory-samples to 7 on 127.0.0.1:11023', '{"kind": "configure", "node": "127.0.0.1:11023", "login": false, "settings": {"maxmemory-samples": "7"}}', '["127.0.0.1:11023"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:57.574554+00', '2027-01-10 07:47:57.626107+00'),
	('01a2fe91-7cc1-76dd-8cc7-c4c79a543182', 'rewrite_config:127.0.0.1:11022', 2, 'rewrite_config', 'Write the settings of 127.0.0.1:11022 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11022"}', '["127.0.0.1:11022"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:57.626775+00', '2027-01-10 07:47:57.689948+00'),
	('01a2fe91-7cc1-76dd-8cc7-c4c79a543182', 'rewrite_config:127.0.0.1:11023', 3, 'rewrite_config', 'Write the settings of 127.0.0.1:11023 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11023"}', '["127.0.0.1:11023"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:57.626826+00', '2027-01-10 07:47:57.689993+00'),
	('01a2fe91-aa36-766c-98db-eb2ddb7303d1', 'leave:127.0.0.1:11014', 0, 'leave', 'Take 127.0.0.1:11014 out of the topology', '{"kind": "leave", "node": "127.0.0.1:11014", "identity": "8da0a39897e59ba8f3c840932302695bbb9709db", "unreplicated_shard": 0}', '["127.0.0.1:11014"]', '["redundancy:shard-0"]', 'done', 1, NULL, NULL, '2027-01-10 07:48:08.988557+00', '2027-01-10 07:48:09.041546+00'),
	('01a2fe91-ad1b-77c4-90c3-a57472500e54', 'await_sync:127.0.0.1:11022', 6, 'await_sync', 'Wait until 127.0.0.1:11022 has the data of 127.0.0.1:11023', '{"kind": "await_sync", "node": "127.0.0.1:11022", "primary": "127.0.0.1:11023"}', '["127.0.0.1:11022"]', '[]', 'done', 1, '{"done": 0, "unit": "nodes", "total": 1, "eta_seconds": null, "rate_per_second": null}', NULL, '2027-01-10 07:48:10.780797+00', '2027-01-10 07:48:10.912252+00'),
	('01a2fe91-aa36-766c-98db-eb2ddb7303d1', 'forget:127.0.0.1:11015', 1, 'forget', 'Have 127.0.0.1:11015 forget the old identity of 127.0.0.1:11014', '{"ids": {"8da0a39897e59ba8f3c840932302695bbb9709db": "127.0.0.1:11014"}, "kind": "forget", "node": "127.0.0.1:11015"}', '["127.0.0.1:11015"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:48:09.042278+00', '2027-01-10 07:48:09.085897+00'),
	('01a2fe91-aa36-766c-98db-eb2ddb7303d1', 'forget:127.0.0.1:11016', 2, 'forget', 'Have 127.0.0.1:11016 forget the old identity of 127.0.0.1:11014', '{"ids": {"8da0a39897e59ba8f3c840932302695bbb9709db": "127.0.0.1:11014"}, "kind": "forget", "node": "127.0.0.1:11016"}', '["127.0.0.1:11016"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:48:09.042322+00', '2027-01-10 07:48:09.085937+00'),
	('01a2fe91-aa36-766c-98db-eb2ddb7303d1', 'forget:127.0.0.1:11017', 3, 'forget', 'Have 127.0.0.1:11017 forget the old identity of 127.0.0.1:11014', '{"ids": {"8da0a39897e59ba8f3c840932302695bbb9709db": "127.0.0.1:11014"}, "kind": "forget", "node": "127.0.0.1:11017"}', '["127.0.0.1:11017"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:48:09.042331+00', '2027-01-10 07:48:09.085942+00'),
	('01a2fe91-aa36-766c-98db-eb2ddb7303d1', 'forget:127.0.0.1:11018', 4, 'forget', 'Have 127.0.0.1:11018 forget the old identity of 127.0.0.1:11014', '{"ids": {"8da0a39897e59ba8f3c840932302695bbb9709db": "127.0.0.1:11014"}, "kind": "forget", "node": "127.0.0.1:11018"}', '["127.0.0.1:11018"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:48:09.042339+00', '2027-01-10 07:48:09.085946+00'),
	('01a2fe91-5e95-75ad-b1c2-a19379d0e73f', 'rewrite_config:127.0.0.1:11019', 4, 'rewrite_config', 'Write the settings of 127.0.0.1:11019 to its config file, and disconnect its clients', '{"kind": "rewrite_config", "node": "127.0.0.1:11019", "drops_clients": true}', '["127.0.0.1:11019"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2fe91-5e95-75ad-b1c2-a19379d0e73f', 'restart_node:127.0.0.1:11019', 5, 'restart_node', 'Have somebody restart 127.0.0.1:11019', '{"how": "wait_for_operator", "host": "127.0.0.1", "kind": "restart_node", "node": "127.0.0.1:11019", "zone": "a", "alone": false, "run_id": "5b4389236889267618de5726cc6a72838f9f2649", "demoted_in": "af445b95-24da-530d-a2f2-313744fc1796"}', '["127.0.0.1:11019"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2fe91-ab90-7168-80ad-2eecf136f68f', 'rewrite_config:127.0.0.1:11021', 4, 'rewrite_config', 'Write the settings of 127.0.0.1:11021 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11021"}', '["127.0.0.1:11021"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:48:09.44769+00', '2027-01-10 07:48:09.498443+00'),
	('01a2fe91-6441-7484-a225-bb3cd46a1f20', 'restore_settings:127.0.0.1:11022', 3, 'restore_settings', 'Restore repl-diskless-sync-delay (5) on 127.0.0.1:11022', '{"kind": "restore_settings", "node": "127.0.0.1:11022", "settings": {"repl-diskless-sync-delay": "5"}}', '["127.0.0.1:11022"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:51.516272+00', '2027-01-10 07:47:51.588187+00'),
	('01a2fe91-6441-7484-a225-bb3cd46a1f20', 'restore_settings:127.0.0.1:11023', 4, 'restore_settings', 'Restore repl-diskless-sync-delay (5) on 127.0.0.1:11023', '{"kind": "restore_settings", "node": "127.0.0.1:11023", "settings": {"repl-diskless-sync-delay": "5"}}', '["127.0.0.1:11023"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:51.516324+00', '2027-01-10 07:47:51.588231+00'),
	('01a2fe91-6441-7484-a225-bb3cd46a1f20', 'rewrite_config:127.0.0.1:11023', 5, 'rewrite_config', 'Write the settings of 127.0.0.1:11023 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11023"}', '["127.0.0.1:11023"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:51.58885+00', '2027-01-10 07:47:51.673571+00'),
	('01a2fe91-6441-7484-a225-bb3cd46a1f20', 'watch:127.0.0.1:11024', 6, 'watch', 'Have 127.0.0.1:11024 watch `queue` with quorum 2, down-after-milliseconds 1000', '{"kind": "watch", "name": "queue", "login": false, "quorum": 2, "members": ["127.0.0.1:11022", "127.0.0.1:11023"], "options": {"down-after-milliseconds": 1000}, "primary": "127.0.0.1:11022", "sentinel": "127.0.0.1:11024"}', '["127.0.0.1:11024"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:51.674444+00', '2027-01-10 07:47:51.738352+00'),
	('01a2fe91-6441-7484-a225-bb3cd46a1f20', 'watch:127.0.0.1:11025', 7, 'watch', 'Have 127.0.0.1:11025 watch `queue` with quorum 2, down-after-milliseconds 1000', '{"kind": "watch", "name": "queue", "login": false, "quorum": 2, "members": ["127.0.0.1:11022", "127.0.0.1:11023"], "options": {"down-after-milliseconds": 1000}, "primary": "127.0.0.1:11022", "sentinel": "127.0.0.1:11025"}', '["127.0.0.1:11025"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:51.674491+00', '2027-01-10 07:47:51.738398+00'),
	('01a2fe91-6441-7484-a225-bb3cd46a1f20', 'watch:127.0.0.1:11026', 8, 'watch', 'Have 127.0.0.1:11026 watch `queue` with quorum 2, down-after-milliseconds 1000', '{"kind": "watch", "name": "queue", "login": false, "quorum": 2, "members": ["127.0.0.1:11022", "127.0.0.1:11023"], "options": {"down-after-milliseconds": 1000}, "primary": "127.0.0.1:11022", "sentinel": "127.0.0.1:11026"}', '["127.0.0.1:11026"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:51.674501+00', '2027-01-10 07:47:51.738405+00'),
	('01a2fe91-ad1b-77c4-90c3-a57472500e54', 'rewrite_config:127.0.0.1:11022', 5, 'rewrite_config', 'Write the settings of 127.0.0.1:11022 to its config file, and disconnect its clients', '{"kind": "rewrite_config", "node": "127.0.0.1:11022", "drops_clients": true}', '["127.0.0.1:11022"]', '[]', 'running', 1, NULL, NULL, '2027-01-10 07:48:11.041843+00', NULL),
	('01a2fe91-6441-7484-a225-bb3cd46a1f20', 'await_watch', 9, 'await_watch', 'Wait until all 3 Sentinels know the deployment and could agree on a failover', '{"kind": "await_watch", "early": false, "watchers": {"name": "queue", "members": ["127.0.0.1:11022", "127.0.0.1:11023"], "sentinels": ["127.0.0.1:11024", "127.0.0.1:11025", "127.0.0.1:11026"]}}', '["127.0.0.1:11024", "127.0.0.1:11025", "127.0.0.1:11026"]', '[]', 'done', 1, '{"done": 1, "unit": "nodes", "total": 3, "eta_seconds": null, "rate_per_second": null}', NULL, '2027-01-10 07:47:51.739137+00', '2027-01-10 07:47:53.919371+00'),
	('01a2fe91-ad1b-77c4-90c3-a57472500e54', 'set_temporary:127.0.0.1:11023', 0, 'set_temporary', 'Set replica-priority to 1 on 127.0.0.1:11023 for a while', '{"kind": "set_temporary", "node": "127.0.0.1:11023", "settings": {"replica-priority": "1"}}', '["127.0.0.1:11023"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:48:09.716277+00', '2027-01-10 07:48:09.754946+00'),
	('01a2fe91-ad1b-77c4-90c3-a57472500e54', 'release_writes:127.0.0.1:11022', 2, 'release_writes', 'Let writes to 127.0.0.1:11022 go on', '{"kind": "release_writes", "node": "127.0.0.1:11022", "pauses": [{"until": "2027-01-10T07:48:10.245396922Z"}]}', '["127.0.0.1:11022"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:48:10.050846+00', '2027-01-10 07:48:10.737897+00'),
	('01a2fe91-ad1b-77c4-90c3-a57472500e54', 'rewrite_config:127.0.0.1:11023', 4, 'rewrite_config', 'Write the settings of 127.0.0.1:11023 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11023"}', '["127.0.0.1:11023"]', '[]', 'running', 1, NULL, NULL, '2027-01-10 07:48:11.041896+00', NULL),
	('01a2fe91-ad1b-77c4-90c3-a57472500e54', 'switch_over:127.0.0.1:11023', 1, 'switch_over', 'Have 127.0.0.1:11026 make 127.0.0.1:11023 primary in place of 127.0.0.1:11022', '{"to": "127.0.0.1:11023", "from": "127.0.0.1:11022", "kind": "switch_over", "shard": "226e15a7-cbe7-57bd-92e3-51835eece035", "method": "graceful", "pause_ms": 500, "sentinel": "127.0.0.1:11026", "watchers": {"name": "queue", "members": ["127.0.0.1:11022", "127.0.0.1:11023"], "sentinels": ["127.0.0.1:11024", "127.0.0.1:11025", "127.0.0.1:11026"]}}', '["127.0.0.1:11026", "127.0.0.1:11023", "127.0.0.1:11022"]', '["write_pause:127.0.0.1:11022"]', 'done', 1, '{"done": 0, "unit": "nodes", "total": 1, "eta_seconds": null, "rate_per_second": null}', NULL, '2027-01-10 07:48:09.755707+00', '2027-01-10 07:48:10.050255+00'),
	('01a2fe91-ad1b-77c4-90c3-a57472500e54', 'restore_settings:127.0.0.1:11023', 3, 'restore_settings', 'Restore replica-priority (100) on 127.0.0.1:11023', '{"kind": "restore_settings", "node": "127.0.0.1:11023", "settings": {"replica-priority": "100"}}', '["127.0.0.1:11023"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:48:10.738553+00', '2027-01-10 07:48:10.780184+00'),
	('01a2fe91-6441-7484-a225-bb3cd46a1f20', 'set_temporary:127.0.0.1:11022', 0, 'set_temporary', 'Set repl-diskless-sync-delay to 0 on 127.0.0.1:11022 for a while', '{"kind": "set_temporary", "node": "127.0.0.1:11022", "settings": {"repl-diskless-sync-delay": "0"}}', '["127.0.0.1:11022"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:51.36591+00', '2027-01-10 07:47:51.438151+00'),
	('01a2fe91-6441-7484-a225-bb3cd46a1f20', 'set_temporary:127.0.0.1:11023', 1, 'set_temporary', 'Set repl-diskless-sync-delay to 0 on 127.0.0.1:11023 for a while', '{"kind": "set_temporary", "node": "127.0.0.1:11023", "settings": {"repl-diskless-sync-delay": "0"}}', '["127.0.0.1:11023"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:47:51.366097+00', '2027-01-10 07:47:51.438195+00'),
	('01a2fe91-ad1b-77c4-90c3-a57472500e54', 'follow:127.0.0.1:11022', 7, 'follow', 'Make 127.0.0.1:11022 a replica of 127.0.0.1:11023', '{"kind": "follow", "node": "127.0.0.1:11022", "primary": "127.0.0.1:11023"}', '["127.0.0.1:11022"]', '[]', 'done', 1, NULL, NULL, '2027-01-10 07:48:10.873296+00', '2027-01-10 07:48:10.912299+00'),
	('01a2fe91-79e9-72b4-9f07-bce139830198', 'forget_ghosts:127.0.0.1:11024', 1, 'forget_ghosts', 'Have 127.0.0.1:11024 forget a node that is gone', '{"kind": "forget_ghosts", "ghosts": {"replicas": [], "sentinels": ["a77ab078517aa15769a5d8a016fe0b760815f407"]}, "sentinel": "127.0.0.1:11024", "watchers": {"name": "queue", "members": ["127.0.0.1:11022", "127.0.0.1:11023"], "sentinels": ["127.0.0.1:11024", "127.0.0.1:11025"]}}', '["127.0.0.1:11024"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2fe91-79e9-72b4-9f07-bce139830198', 'forget_ghosts:127.0.0.1:11025', 2, 'forget_ghosts', 'Have 127.0.0.1:11025 forget a node that is gone', '{"kind": "forget_ghosts", "ghosts": {"replicas": [], "sentinels": ["a77ab078517aa15769a5d8a016fe0b760815f407"]}, "sentinel": "127.0.0.1:11025", "watchers": {"name": "queue", "members": ["127.0.0.1:11022", "127.0.0.1:11023"], "sentinels": ["127.0.0.1:11024", "127.0.0.1:11025"]}}', '["127.0.0.1:11025"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL);


--
-- Data for Name: stream_tickets; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.stream_tickets VALUES
	('\x23cc1c43decb3b0e848220e19594a76a40faa5fa9e28139113dc7486637a728e', '01a2fe90-a406-7570-af7d-9ade64ddf617', '2027-01-10 07:48:01.951824+00');


--
-- Data for Name: testimonies; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.testimonies VALUES
	('01a2fe90-ee63-779c-990c-cdd0c65f94a8', '127.0.0.1:11009', 'reeve recorded:27348', 'refusal', '2027-01-10 07:47:23.613445+00'),
	('01a2fe90-f039-753a-abf3-69a746cd8e6e', '127.0.0.1:11011', 'reeve recorded:27348', 'refusal', '2027-01-10 07:47:33.561989+00');


--
-- Data for Name: timelines; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.timelines VALUES
	('01a2fe91-864f-74d2-8b44-b3d485e5fd97', '01a2fe91-8277-7181-979a-4fb18b44eca0', 'local', '{"id": "01a2fe91-864f-74d2-8b44-b3d485e5fd97", "end": {"at": 1799567283179, "gap": null}, "shard": "02d3e84d-06f1-5c96-bcf4-20d0020cb516", "slots": "", "spans": [{"to": 1799567283179, "from": 1799567279695}], "start": 0, "session": 0, "storage": {"folder": {"id": "01a2fe91-5d1e-7666-a751-6766e6ff8f77", "host": "recorded"}, "repository": "local"}, "archived": 285, "commands": ["FLUSHALL", "SET"], "heard_at": 1799567283180, "position": {"offset": 285, "history": "609f51ad12334d3a6827a748d2db968493adb347"}, "topology": "01a2fe91-8277-7181-979a-4fb18b44eca0", "landmarks": [{"at": 1799567282807, "what": "flush", "offset": 118}, {"at": 1799567283180, "what": "restore", "offset": 200}], "former_histories": [], "highest_database": 0}'),
	('01a2fe91-949b-738f-92a2-155c643af6f5', '01a2fe91-8277-7181-979a-4fb18b44eca0', 'local', '{"id": "01a2fe91-949b-738f-92a2-155c643af6f5", "end": null, "shard": "02d3e84d-06f1-5c96-bcf4-20d0020cb516", "slots": "", "spans": [{"to": 1799567288364, "from": 1799567283355}], "start": 484, "session": 0, "storage": {"folder": {"id": "01a2fe91-5d1e-7666-a751-6766e6ff8f77", "host": "recorded"}, "repository": "local"}, "archived": 484, "commands": [], "heard_at": 1799567283355, "position": {"offset": 484, "history": "609f51ad12334d3a6827a748d2db968493adb347"}, "topology": "01a2fe91-8277-7181-979a-4fb18b44eca0", "landmarks": [], "former_histories": [], "highest_database": 0}');


--
-- Data for Name: tokens; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.tokens VALUES
	('01a2fe90-a4cb-72cf-bafa-e3c6c2108499', 'limited', 'viewer', '{"names": [], "labels": {"team": "web"}}', '\x83fc629d27d61e4033eb6e998886d6286f8511aa6c9c0616dceb32a701306f38', 'admin', '2027-01-10 07:47:01.964381+00', NULL, false),
	('01a2fe90-a406-7570-af7d-9ade64ddf617', 'admin', 'admin', NULL, '\x52417afc6f75dc31567f21aeece6e43a75bc4875a1e89ea8cc16c3b414728e66', 'settings', '2027-01-10 07:47:01.766435+00', NULL, true);


--
-- Data for Name: topologies; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.topologies VALUES
	('01a2fe90-deee-76b0-97b1-96a5a3f43dec', 'cache', '{"team": "web"}', 3, 1, true, 48, '{"marks": [{"node": "127.0.0.1:11006", "what": {"keys": 1, "mark": "emptied", "offset": 53, "run_id": "6dbd10d6f237b46deedb36d54125a3c36fdeaa9f", "held_back": true}}], "nodes": {"127.0.0.1:11006": {"keys": 0, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1372992, "client_bytes": 24072, "uncounted_bytes": 0}, "run_id": "6dbd10d6f237b46deedb36d54125a3c36fdeaa9f", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11006, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"dir": "/recorded/11006", "save": "", "aclfile": "", "databases": "16", "appendonly": "no", "dbfilename": "dump.rdb", "repl-timeout": "60", "appenddirname": "appendonlydir", "appendfilename": "appendonly.aof", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "cluster-config-file": "nodes.conf", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "5", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 14}, "clock_ms": 1799567286438, "commands": 2369, "full_syncs": 1, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12668928, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:06.440039335Z", "persistence": {"aof_enabled": false, "last_save_at": 1799567239, "last_bgsave_ok": true}, "replication": {"offset": 0, "replid": "d844a9ca0cb55521718f8e683ec779ad3d0e6946", "link_up": false, "primary": null, "priority": null, "read_only": null, "past_offsets": [{"offset": 0, "uptime_seconds": 1}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 47, "cluster_enabled": false, "has_config_file": true, "connected_clients": 2, "has_replication_login": false, "replication_login_as_wanted": null}, "127.0.0.1:11007": {"keys": 1, "kind": "data", "role": "replica", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1493408, "client_bytes": 33096, "uncounted_bytes": 0}, "run_id": "6ca629d4b0eb965dedfe89bdc57bb5471a21bd97", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11007, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"dir": "/recorded/11007", "save": "", "aclfile": "", "databases": "16", "appendonly": "no", "dbfilename": "dump.rdb", "repl-timeout": "60", "appenddirname": "appendonlydir", "appendfilename": "appendonly.aof", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "cluster-config-file": "nodes.conf", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "5", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 10}, "clock_ms": 1799567286442, "commands": 2961, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12656640, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:06.446402391Z", "persistence": {"aof_enabled": false, "last_save_at": 1799567236, "last_bgsave_ok": true}, "replication": {"offset": 53, "replid": "66f6af3e41e0a34ef916793c4d544e3c44f6157f", "link_up": false, "primary": "127.0.0.1:11007", "priority": 100, "announced": true, "read_only": true, "follows_itself": true, "last_io_seconds": null, "sync_in_progress": false, "link_down_seconds": 47, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 50, "cluster_enabled": false, "has_config_file": true, "connected_clients": 2, "has_replication_login": false, "replication_login_as_wanted": null}}, "only_copies": {"127.0.0.1:11007": 1}, "last_primary": {"keys": {"127.0.0.1:11006": 1, "127.0.0.1:11007": 1}, "node": "127.0.0.1:11006", "epoch": 0, "offset": 53, "run_id": "7d4da352c8808d06808bb35ddbc637848fa85af1", "lineage": ["66f6af3e41e0a34ef916793c4d544e3c44f6157f"], "seen_at": "2027-01-10T07:47:19.345809251Z"}}', '2027-01-10 07:48:06.452212+00', '2027-01-10 07:47:16.857988+00', '2027-01-10 07:47:17.340761+00', 'degraded', '2027-01-10 07:47:20.306149+00'),
	('01a2fe90-ee63-779c-990c-cdd0c65f94a8', 'queue', '{}', 1, 1, true, 55, '{"marks": [{"node": "127.0.0.1:11009", "what": {"mark": "deposed", "shard": "95457cd4-6447-5a94-9aae-dd850a0f2551", "forced": true, "offset": 3534, "replid": "0c5482294f00d7a8b4936822c23a85da6c6a9ae1", "run_id": "", "successor": "127.0.0.1:11008", "last_seen_at": "2027-01-10T07:47:23.184657415Z", "successor_keys": 0, "successor_run_id": "3a8ed42de4647156440c568dbeb2e3ab7424318b"}}], "nodes": {"127.0.0.1:11008": {"keys": 0, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1691664, "client_bytes": 27200, "uncounted_bytes": 0}, "run_id": "3a8ed42de4647156440c568dbeb2e3ab7424318b", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11008, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"dir": "/recorded/11008", "save": "3600 1 300 100 60 10000", "aclfile": "", "databases": "16", "appendonly": "no", "dbfilename": "dump.rdb", "repl-timeout": "60", "appenddirname": "appendonlydir", "appendfilename": "appendonly.aof", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "cluster-config-file": "nodes.conf", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 23, "READONLY": 1}, "clock_ms": 1799567290143, "commands": 4032, "full_syncs": 2, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12808192, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:10.148327244Z", "persistence": {"aof_enabled": false, "last_save_at": 1799567240, "last_bgsave_ok": true}, "replication": {"before": {"offset": 3535, "replid": "0c5482294f00d7a8b4936822c23a85da6c6a9ae1"}, "offset": 3590, "replid": "3b70ff896d378ac0208360c6d12e9cb24f2b5312", "link_up": false, "primary": null, "priority": null, "replicas": [{"state": "online", "offset": 3590, "address": "127.0.0.1:11010", "lag_seconds": 1}], "read_only": null, "past_offsets": [{"offset": 3534, "uptime_seconds": 4}, {"offset": 3548, "uptime_seconds": 10}, {"offset": 3562, "uptime_seconds": 21}, {"offset": 3576, "uptime_seconds": 31}, {"offset": 3590, "uptime_seconds": 41}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 1}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 50, "cluster_enabled": false, "has_config_file": true, "connected_clients": 2, "has_replication_login": false, "replication_login_as_wanted": null}, "127.0.0.1:11009": {"code": "unreachable", "sight": "silent", "since": "2027-01-10T07:47:23.537267253Z", "run_id": "56b1d3fc1923e53704b7d3187ff577e07baf7d0f", "contact": {"ip": "127.0.0.1", "port": 11009, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "message": "connection refused", "reported_at": "2027-01-10T07:47:23.184657415Z"}, "127.0.0.1:11010": {"keys": 0, "kind": "data", "role": "replica", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1499856, "client_bytes": 31264, "uncounted_bytes": 0}, "run_id": "8eeab5765cbda417ec98ef28a4dacf6e91953008", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11010, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"dir": "/recorded/11010", "save": "3600 1 300 100 60 10000", "aclfile": "", "databases": "16", "appendonly": "no", "dbfilename": "dump.rdb", "repl-timeout": "60", "appenddirname": "appendonlydir", "appendfilename": "appendonly.aof", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "cluster-config-file": "nodes.conf", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 17}, "clock_ms": 1799567290144, "commands": 3958, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12955648, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:10.146902145Z", "persistence": {"aof_enabled": false, "last_save_at": 1799567240, "last_bgsave_ok": true}, "replication": {"before": {"offset": 3535, "replid": "0c5482294f00d7a8b4936822c23a85da6c6a9ae1"}, "offset": 3590, "replid": "3b70ff896d378ac0208360c6d12e9cb24f2b5312", "link_up": true, "primary": "127.0.0.1:11008", "priority": 100, "announced": true, "read_only": true, "last_io_seconds": 9, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 50, "cluster_enabled": false, "has_config_file": true, "connected_clients": 2, "has_replication_login": false, "replication_login_as_wanted": null}}, "copies": {"127.0.0.1:11009": {"keys": 0, "offset": 3534, "replid": "0c5482294f00d7a8b4936822c23a85da6c6a9ae1", "run_id": "56b1d3fc1923e53704b7d3187ff577e07baf7d0f", "seen_at": "2027-01-10T07:47:23.184657415Z", "replicas": ["127.0.0.1:11008", "127.0.0.1:11010"], "past_offsets": [{"offset": 604, "uptime_seconds": 1}], "expiring_keys": 0}}, "last_primary": {"keys": {"127.0.0.1:11008": 27, "127.0.0.1:11009": 27, "127.0.0.1:11010": 27}, "node": "127.0.0.1:11009", "epoch": 0, "offset": 2196, "run_id": "56b1d3fc1923e53704b7d3187ff577e07baf7d0f", "lineage": ["d34f34905766c8f37c52ae59c9ceedfde4ef7c01", "0c5482294f00d7a8b4936822c23a85da6c6a9ae1"], "seen_at": "2027-01-10T07:47:22.134700133Z"}}', '2027-01-10 07:48:10.15498+00', '2027-01-10 07:47:20.815622+00', '2027-01-10 07:47:20.815622+00', 'degraded', '2027-01-10 07:47:24.891947+00'),
	('01a2fe91-6404-72f6-a638-9964cd551ab6', 'carts', '{}', 2, 1, true, 72, '{"marks": [{"node": "127.0.0.1:11022", "what": {"mark": "deposed", "shard": "226e15a7-cbe7-57bd-92e3-51835eece035", "forced": false, "offset": 3181, "replid": "063d23d1e320c5105d1ecdf36a3e83c545275c95", "run_id": "4a73282db8a3cdebd98b00f2a4d355cee1293c58", "last_keys": 0, "successor": "127.0.0.1:11023", "last_replid": "063d23d1e320c5105d1ecdf36a3e83c545275c95", "successor_keys": 0, "successor_run_id": "2058ca2e3b497dd1edd1211cf898dad5a93f0fc8"}}, {"node": "127.0.0.1:11022", "what": {"mark": "paused", "until": "2027-01-10T07:48:10.245396922Z"}}, {"node": "127.0.0.1:11022", "what": {"mark": "unwritten"}}, {"node": "127.0.0.1:11023", "what": {"mark": "setting", "name": "replica-priority", "original": "100"}}, {"node": "127.0.0.1:11023", "what": {"mark": "unwritten"}}], "nodes": {"127.0.0.1:11022": {"keys": 0, "kind": "data", "role": "replica", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1721616, "client_bytes": 118584, "uncounted_bytes": 0}, "run_id": "4a73282db8a3cdebd98b00f2a4d355cee1293c58", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11022, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "aclfile": "", "databases": "16", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "maxmemory-samples": "7", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "5", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 9}, "clock_ms": 1799567290946, "commands": 2223, "full_syncs": 1, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12886016, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:10.954441661Z", "persistence": {"aof_enabled": false, "last_save_at": 1799567270, "last_bgsave_ok": true}, "replication": {"before": {"offset": 3182, "replid": "063d23d1e320c5105d1ecdf36a3e83c545275c95"}, "offset": 3597, "replid": "4e5ccebcb2ccaf5b4da17b570df51d6af0839d1e", "link_up": true, "primary": "127.0.0.1:11023", "priority": 100, "announced": true, "read_only": true, "last_io_seconds": 0, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 20, "cluster_enabled": false, "has_config_file": true, "connected_clients": 6, "has_replication_login": false, "replication_login_as_wanted": null}, "127.0.0.1:11023": {"keys": 0, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1739648, "client_bytes": 108600, "uncounted_bytes": 0}, "run_id": "2058ca2e3b497dd1edd1211cf898dad5a93f0fc8", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11023, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "aclfile": "", "databases": "16", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "maxmemory-samples": "7", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "5", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 23}, "clock_ms": 1799567290945, "commands": 2254, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12890112, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:10.947847522Z", "persistence": {"aof_enabled": false, "last_save_at": 1799567270, "last_bgsave_ok": true}, "replication": {"before": {"offset": 3182, "replid": "063d23d1e320c5105d1ecdf36a3e83c545275c95"}, "offset": 3597, "replid": "4e5ccebcb2ccaf5b4da17b570df51d6af0839d1e", "link_up": false, "primary": null, "priority": null, "replicas": [{"state": "online", "offset": 0, "address": "127.0.0.1:11022", "lag_seconds": 0}], "read_only": null, "past_offsets": [{"offset": 3181, "uptime_seconds": 20}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 1}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 20, "cluster_enabled": false, "has_config_file": true, "connected_clients": 4, "has_replication_login": false, "replication_login_as_wanted": null}, "127.0.0.1:11024": {"keys": 0, "kind": "sentinel", "role": "sentinel", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 0, "uncounted_bytes": 0}, "run_id": "dd406d89b74c557c66fdf14bd95358b3f46cc4cc", "cluster": null, "loading": false, "version": "7.0.15", "sentinel": {"tilt": false, "my_id": "2b8f5d06a32768c003420c0414479e2737780c0d", "watches": {"queue": {"epoch": 1, "flags": ["master"], "quorum": 2, "run_id": "", "primary": "127.0.0.1:11023", "failover": null, "replicas": [{"flags": ["slave"], "age_ms": 1, "offset": 3597, "run_id": "4a73282db8a3cdebd98b00f2a4d355cee1293c58", "address": "127.0.0.1:11022", "link_up": true, "priority": 100}], "no_quorum": null, "sentinels": {"a77ab078517aa15769a5d8a016fe0b760815f407": {"down": false, "quiet": false, "address": "127.0.0.1:11026"}, "d31ff91e644e79536c62d525dae47ce265ec76a6": {"down": false, "quiet": false, "address": "127.0.0.1:11025"}}, "down_after_ms": 1000, "parallel_syncs": 1, "failover_timeout_ms": 180000}}}, "settings": {}, "functions": false, "statistics": {"errors": {}, "clock_ms": 1799567290950, "commands": 672, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": null, "evicted_keys": 0, "backlog_bytes": 0, "good_replicas": null, "machine_bytes": 0, "resident_bytes": 0, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:10.951084013Z", "persistence": {"aof_enabled": false, "last_save_at": 0, "last_bgsave_ok": false}, "replication": {"offset": 0, "replid": "", "link_up": false, "primary": null, "priority": null, "read_only": null, "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 20, "cluster_enabled": false, "has_config_file": true, "connected_clients": 5, "has_replication_login": false, "replication_login_as_wanted": null}, "127.0.0.1:11025": {"keys": 0, "kind": "sentinel", "role": "sentinel", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 0, "uncounted_bytes": 0}, "run_id": "c86840ccf7853d40047a9805679fe33cbb086549", "cluster": null, "loading": false, "version": "7.0.15", "sentinel": {"tilt": false, "my_id": "d31ff91e644e79536c62d525dae47ce265ec76a6", "watches": {"queue": {"epoch": 1, "flags": ["disconnected", "master"], "quorum": 2, "run_id": "", "primary": "127.0.0.1:11023", "failover": null, "replicas": [{"flags": ["disconnected", "slave"], "age_ms": 0, "offset": 0, "run_id": "", "address": "127.0.0.1:11022", "link_up": false, "priority": 100}], "no_quorum": null, "sentinels": {"2b8f5d06a32768c003420c0414479e2737780c0d": {"down": false, "quiet": false, "address": "127.0.0.1:11024"}, "a77ab078517aa15769a5d8a016fe0b760815f407": {"down": false, "quiet": false, "address": "127.0.0.1:11026"}}, "down_after_ms": 1000, "parallel_syncs": 1, "failover_timeout_ms": 180000}}}, "settings": {}, "functions": false, "statistics": {"errors": {}, "clock_ms": 1799567290951, "commands": 633, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": null, "evicted_keys": 0, "backlog_bytes": 0, "good_replicas": null, "machine_bytes": 0, "resident_bytes": 0, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:10.952360694Z", "persistence": {"aof_enabled": false, "last_save_at": 0, "last_bgsave_ok": false}, "replication": {"offset": 0, "replid": "", "link_up": false, "primary": null, "priority": null, "read_only": null, "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 20, "cluster_enabled": false, "has_config_file": true, "connected_clients": 5, "has_replication_login": false, "replication_login_as_wanted": null}, "127.0.0.1:11026": {"keys": 0, "kind": "sentinel", "role": "sentinel", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 0, "uncounted_bytes": 0}, "run_id": "f316ed6d4f047057bab30cc82bf78aa6c33189ff", "cluster": null, "loading": false, "version": "7.0.15", "sentinel": {"tilt": false, "my_id": "a77ab078517aa15769a5d8a016fe0b760815f407", "watches": {"queue": {"epoch": 1, "flags": ["disconnected", "master"], "quorum": 2, "run_id": "", "primary": "127.0.0.1:11023", "failover": null, "replicas": [{"flags": ["disconnected", "slave"], "age_ms": 0, "offset": 0, "run_id": "", "address": "127.0.0.1:11022", "link_up": false, "priority": 100}], "no_quorum": null, "sentinels": {"2b8f5d06a32768c003420c0414479e2737780c0d": {"down": false, "quiet": false, "address": "127.0.0.1:11024"}, "d31ff91e644e79536c62d525dae47ce265ec76a6": {"down": false, "quiet": false, "address": "127.0.0.1:11025"}}, "down_after_ms": 1000, "parallel_syncs": 1, "failover_timeout_ms": 180000}}}, "settings": {}, "functions": false, "statistics": {"errors": {}, "clock_ms": 1799567290953, "commands": 638, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": null, "evicted_keys": 0, "backlog_bytes": 0, "good_replicas": null, "machine_bytes": 0, "resident_bytes": 0, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:10.953495459Z", "persistence": {"aof_enabled": false, "last_save_at": 0, "last_bgsave_ok": false}, "replication": {"offset": 0, "replid": "", "link_up": false, "primary": null, "priority": null, "read_only": null, "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 20, "cluster_enabled": false, "has_config_file": true, "connected_clients": 6, "has_replication_login": false, "replication_login_as_wanted": null}}}', '2027-01-10 07:48:10.962643+00', '2027-01-10 07:47:50.989422+00', '2027-01-10 07:47:57.466994+00', 'changing', '2027-01-10 07:48:10.962644+00'),
	('01a2fe90-f039-753a-abf3-69a746cd8e6e', 'legacy', '{}', 1, 1, true, 18, '{"marks": [], "nodes": {"127.0.0.1:11011": {"code": "unreachable", "sight": "silent", "since": "2027-01-10T07:47:24.351035894Z", "run_id": "5f353e5d73fd3a8a3d92f5bc99717a4b9eb0f87e", "contact": {"ip": "127.0.0.1", "port": 11011, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "message": "connection refused", "reported_at": "2027-01-10T07:47:23.516252038Z"}, "127.0.0.1:11012": {"keys": 0, "kind": "data", "role": "replica", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1423240, "client_bytes": 33040, "uncounted_bytes": 0}, "run_id": "971a6d1d8085344e5a58f23e9c2acdb579beab4a", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11012, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"dir": "/recorded/11012", "save": "3600 1 300 100 60 10000", "aclfile": "", "databases": "16", "appendonly": "no", "dbfilename": "dump.rdb", "repl-timeout": "60", "appenddirname": "appendonlydir", "appendfilename": "appendonly.aof", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "cluster-config-file": "nodes.conf", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 15}, "clock_ms": 1799567286469, "commands": 19475, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12664832, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:06.474251703Z", "persistence": {"aof_enabled": false, "last_save_at": 1799567240, "last_bgsave_ok": true}, "replication": {"offset": 0, "replid": "e6581f7860e3a7730e2e2078452ea00bc18f978b", "link_up": false, "primary": "127.0.0.1:11011", "priority": 100, "announced": true, "read_only": true, "last_io_seconds": null, "sync_in_progress": false, "link_down_seconds": 43, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 46, "cluster_enabled": false, "has_config_file": true, "connected_clients": 2, "has_replication_login": false, "replication_login_as_wanted": null}}, "copies": {"127.0.0.1:11011": {"keys": 0, "offset": 0, "replid": "e6581f7860e3a7730e2e2078452ea00bc18f978b", "run_id": "5f353e5d73fd3a8a3d92f5bc99717a4b9eb0f87e", "seen_at": "2027-01-10T07:47:23.516252038Z", "replicas": ["127.0.0.1:11012"], "past_offsets": [{"offset": 0, "uptime_seconds": 1}], "expiring_keys": 0}}}', '2027-01-10 07:48:06.484369+00', '2027-01-10 07:47:21.284176+00', '2027-01-10 07:47:21.284176+00', 'down', '2027-01-10 07:47:24.359168+00'),
	('01a2fe91-2c5d-7386-9f5b-152b00013349', 'orders', '{}', 5, 1, true, 99, '{"marks": [{"node": "127.0.0.1:11014", "what": {"id": "8da0a39897e59ba8f3c840932302695bbb9709db", "mark": "identity"}}, {"node": "127.0.0.1:11017", "what": {"mark": "hold", "shard": "78819cf9-4cd0-5f4e-a940-36ad1c1b7996", "until": "2027-01-10T07:48:13.447889153Z", "elected": false}}], "nodes": {"127.0.0.1:11014": {"keys": 0, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 2597552, "client_bytes": 59904, "uncounted_bytes": 0}, "run_id": "d5d81d071337956def9f1fdbb1c572c486d8ab94", "cluster": {"open": [], "my_id": "0079192b263ec3a9cb47cfdc4a0f3d40cff11906", "peers": {"0079192b263ec3a9cb47cfdc4a0f3d40cff11906": {"role": "primary", "epoch": 0, "slots": "", "failed": false, "linked": true, "address": "127.0.0.1:11014", "primary": null, "suspect": false, "bus_port": 21014, "handshake": false}}, "health": {"0079192b263ec3a9cb47cfdc4a0f3d40cff11906": "online"}, "my_epoch": 0, "state_ok": false, "current_epoch": 0}, "contact": {"ip": "127.0.0.1", "port": 11014, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "aclfile": "", "databases": "16", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "1000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 4, "MOVED": 24}, "clock_ms": 1799567291378, "commands": 26927, "full_syncs": 1, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 14356480, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:11.379589518Z", "persistence": {"aof_enabled": false, "last_save_at": 1799567289, "last_bgsave_ok": true}, "replication": {"before": {"offset": 43, "replid": "758f735041ffd013813f6030b86f8c31bf7553d0"}, "offset": 94, "replid": "e213b71f4b8690a0265bd1d98bc73be3e34f4ffa", "link_up": false, "primary": null, "priority": null, "read_only": null, "past_offsets": [{"offset": 94, "uptime_seconds": 33}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 35, "cluster_enabled": true, "has_config_file": true, "connected_clients": 2, "has_replication_login": false, "replication_login_as_wanted": null}, "127.0.0.1:11015": {"keys": 6, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 2705992, "client_bytes": 97536, "uncounted_bytes": 0}, "run_id": "92cd4479773f0ab156a6b00738a364552e1ce6be", "cluster": {"open": [], "my_id": "69d653c65ac23a79e1857fa8de80f1d91b4792e3", "peers": {"63816bdd064679d47a4c3ab6f70533ee0e267687": {"role": "primary", "epoch": 5, "slots": "0-4095", "failed": false, "linked": true, "address": "127.0.0.1:11017", "primary": null, "suspect": false, "bus_port": 21017, "handshake": false}, "69d653c65ac23a79e1857fa8de80f1d91b4792e3": {"role": "primary", "epoch": 2, "slots": "5461-9556", "failed": false, "linked": true, "address": "127.0.0.1:11015", "primary": null, "suspect": false, "bus_port": 21015, "handshake": false}, "7aa0bc312bf4dd0f4210d1e178998fdb8159350c": {"role": "primary", "epoch": 4, "slots": "4096-5460,9557-10921,15018-16383", "failed": false, "linked": true, "address": "127.0.0.1:11018", "primary": null, "suspect": false, "bus_port": 21018, "handshake": false}, "f9f4d794872511b823f57cde8d5393d07b0ce8e2": {"role": "primary", "epoch": 3, "slots": "10922-15017", "failed": false, "linked": true, "address": "127.0.0.1:11016", "primary": null, "suspect": false, "bus_port": 21016, "handshake": false}}, "health": {"63816bdd064679d47a4c3ab6f70533ee0e267687": "online", "69d653c65ac23a79e1857fa8de80f1d91b4792e3": "online", "7aa0bc312bf4dd0f4210d1e178998fdb8159350c": "online", "f9f4d794872511b823f57cde8d5393d07b0ce8e2": "online"}, "my_epoch": 2, "state_ok": true, "current_epoch": 5}, "contact": {"ip": "127.0.0.1", "port": 11015, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "aclfile": "", "databases": "16", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "1000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 4}, "clock_ms": 1799567291379, "commands": 25400, "full_syncs": 1, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 13692928, "cluster_connections": 6, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:11.389807533Z", "persistence": {"aof_enabled": false, "last_save_at": 1799567256, "last_bgsave_ok": true}, "replication": {"offset": 140, "replid": "2c73ef92227d0eca6e84c37554de3800d755932c", "link_up": false, "primary": null, "priority": null, "read_only": null, "past_offsets": [{"offset": 140, "uptime_seconds": 8}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 35, "cluster_enabled": true, "has_config_file": true, "connected_clients": 3, "has_replication_login": false, "replication_login_as_wanted": null}, "127.0.0.1:11016": {"keys": 9, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 2690840, "client_bytes": 82176, "uncounted_bytes": 0}, "run_id": "d2f97da91f3f22e9e91d6e874a93d90dc17a47e1", "cluster": {"open": [], "my_id": "f9f4d794872511b823f57cde8d5393d07b0ce8e2", "peers": {"63816bdd064679d47a4c3ab6f70533ee0e267687": {"role": "primary", "epoch": 5, "slots": "0-4095", "failed": false, "linked": true, "address": "127.0.0.1:11017", "primary": null, "suspect": false, "bus_port": 21017, "handshake": false}, "69d653c65ac23a79e1857fa8de80f1d91b4792e3": {"role": "primary", "epoch": 2, "slots": "5461-9556", "failed": false, "linked": true, "address": "127.0.0.1:11015", "primary": null, "suspect": false, "bus_port": 21015, "handshake": false}, "7aa0bc312bf4dd0f4210d1e178998fdb8159350c": {"role": "primary", "epoch": 4, "slots": "4096-5460,9557-10921,15018-16383", "failed": false, "linked": true, "address": "127.0.0.1:11018", "primary": null, "suspect": false, "bus_port": 21018, "handshake": false}, "f9f4d794872511b823f57cde8d5393d07b0ce8e2": {"role": "primary", "epoch": 3, "slots": "10922-15017", "failed": false, "linked": true, "address": "127.0.0.1:11016", "primary": null, "suspect": false, "bus_port": 21016, "handshake": false}}, "health": {"63816bdd064679d47a4c3ab6f70533ee0e267687": "online", "69d653c65ac23a79e1857fa8de80f1d91b4792e3": "online", "7aa0bc312bf4dd0f4210d1e178998fdb8159350c": "online", "f9f4d794872511b823f57cde8d5393d07b0ce8e2": "online"}, "my_epoch": 3, "state_ok": true, "current_epoch": 5}, "contact": {"ip": "127.0.0.1", "port": 11016, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "aclfile": "", "databases": "16", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "1000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 4}, "clock_ms": 1799567291381, "commands": 25418, "full_syncs": 1, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 13926400, "cluster_connections": 6, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:11.391276123Z", "persistence": {"aof_enabled": false, "last_save_at": 1799567256, "last_bgsave_ok": true}, "replication": {"offset": 173, "replid": "f91c86ef433c4cd6eef3ee1e8d7da2e21ced698a", "link_up": false, "primary": null, "priority": null, "read_only": null, "past_offsets": [{"offset": 173, "uptime_seconds": 7}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 35, "cluster_enabled": true, "has_config_file": true, "connected_clients": 3, "has_replication_login": false, "replication_login_as_wanted": null}, "127.0.0.1:11017": {"keys": 6, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 2314048, "client_bytes": 51712, "uncounted_bytes": 0}, "run_id": "bc024e0575e086fcb07da28728ff3b3c1a1fc0fb", "cluster": {"open": [], "my_id": "63816bdd064679d47a4c3ab6f70533ee0e267687", "peers": {"63816bdd064679d47a4c3ab6f70533ee0e267687": {"role": "primary", "epoch": 5, "slots": "0-4095", "failed": false, "linked": true, "address": "127.0.0.1:11017", "primary": null, "suspect": false, "bus_port": 21017, "handshake": false}, "69d653c65ac23a79e1857fa8de80f1d91b4792e3": {"role": "primary", "epoch": 2, "slots": "5461-9556", "failed": false, "linked": true, "address": "127.0.0.1:11015", "primary": null, "suspect": false, "bus_port": 21015, "handshake": false}, "7aa0bc312bf4dd0f4210d1e178998fdb8159350c": {"role": "primary", "epoch": 4, "slots": "4096-5460,9557-10921,15018-16383", "failed": false, "linked": true, "address": "127.0.0.1:11018", "primary": null, "suspect": false, "bus_port": 21018, "handshake": false}, "f9f4d794872511b823f57cde8d5393d07b0ce8e2": {"role": "primary", "epoch": 3, "slots": "10922-15017", "failed": false, "linked": true, "address": "127.0.0.1:11016", "primary": null, "suspect": false, "bus_port": 21016, "handshake": false}}, "health": {"63816bdd064679d47a4c3ab6f70533ee0e267687": "online", "69d653c65ac23a79e1857fa8de80f1d91b4792e3": "online", "7aa0bc312bf4dd0f4210d1e178998fdb8159350c": "online", "f9f4d794872511b823f57cde8d5393d07b0ce8e2": "online"}, "my_epoch": 5, "state_ok": true, "current_epoch": 5}, "contact": {"ip": "127.0.0.1", "port": 11017, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "aclfile": "", "databases": "16", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "1000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 5, "MOVED": 6}, "clock_ms": 1799567291380, "commands": 4065, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 13721600, "cluster_connections": 6, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:11.392434913Z", "persistence": {"aof_enabled": false, "last_save_at": 1799567256, "last_bgsave_ok": true}, "replication": {"before": {"offset": 43, "replid": "c85a610c5ea52d312c65c2cb245b0dbbaa969ea8"}, "offset": 42, "replid": "758f735041ffd013813f6030b86f8c31bf7553d0", "link_up": false, "primary": null, "priority": null, "read_only": null, "past_offsets": [{"offset": 42, "uptime_seconds": 32}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 35, "cluster_enabled": true, "has_config_file": true, "connected_clients": 2, "has_replication_login": false, "replication_login_as_wanted": null}, "127.0.0.1:11018": {"keys": 9, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 2286496, "client_bytes": 44544, "uncounted_bytes": 0}, "run_id": "b1808ec758e9ba51f7a3c5c90d7ebd14c10e62d7", "cluster": {"open": [], "my_id": "7aa0bc312bf4dd0f4210d1e178998fdb8159350c", "peers": {"63816bdd064679d47a4c3ab6f70533ee0e267687": {"role": "primary", "epoch": 5, "slots": "0-4095", "failed": false, "linked": true, "address": "127.0.0.1:11017", "primary": null, "suspect": false, "bus_port": 21017, "handshake": false}, "69d653c65ac23a79e1857fa8de80f1d91b4792e3": {"role": "primary", "epoch": 2, "slots": "5461-9556", "failed": false, "linked": true, "address": "127.0.0.1:11015", "primary": null, "suspect": false, "bus_port": 21015, "handshake": false}, "7aa0bc312bf4dd0f4210d1e178998fdb8159350c": {"role": "primary", "epoch": 4, "slots": "4096-5460,9557-10921,15018-16383", "failed": false, "linked": true, "address": "127.0.0.1:11018", "primary": null, "suspect": false, "bus_port": 21018, "handshake": false}, "f9f4d794872511b823f57cde8d5393d07b0ce8e2": {"role": "primary", "epoch": 3, "slots": "10922-15017", "failed": false, "linked": true, "address": "127.0.0.1:11016", "primary": null, "suspect": false, "bus_port": 21016, "handshake": false}}, "health": {"63816bdd064679d47a4c3ab6f70533ee0e267687": "online", "69d653c65ac23a79e1857fa8de80f1d91b4792e3": "online", "7aa0bc312bf4dd0f4210d1e178998fdb8159350c": "online", "f9f4d794872511b823f57cde8d5393d07b0ce8e2": "online"}, "my_epoch": 4, "state_ok": true, "current_epoch": 5}, "contact": {"ip": "127.0.0.1", "port": 11018, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "aclfile": "", "databases": "16", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "1000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 5}, "clock_ms": 1799567291384, "commands": 39973, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 13602816, "cluster_connections": 6, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:11.398027917Z", "persistence": {"aof_enabled": false, "last_save_at": 1799567256, "last_bgsave_ok": true}, "replication": {"offset": 0, "replid": "493a2203069d22f2b963fc0714ae490f0aed6e68", "link_up": false, "primary": null, "priority": null, "read_only": null, "past_offsets": [{"offset": 0, "uptime_seconds": 5}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 35, "cluster_enabled": true, "has_config_file": true, "connected_clients": 2, "has_replication_login": false, "replication_login_as_wanted": null}}}', '2027-01-10 07:48:11.404061+00', '2027-01-10 07:47:36.703138+00', '2027-01-10 07:48:11.27638+00', 'changing', '2027-01-10 07:48:11.404062+00'),
	('01a2fe91-52de-74e4-81f0-957d908bd434', 'sessions', '{}', 4, 1, true, 54, '{"marks": [], "nodes": {"127.0.0.1:11019": {"keys": 1, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 67108864, "used_bytes": 1619776, "client_bytes": 33096, "uncounted_bytes": 0}, "run_id": "5b4389236889267618de5726cc6a72838f9f2649", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11019, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "aclfile": "", "databases": "16", "maxmemory": "67108864", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "2", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 15, "NOAUTH": 1}, "clock_ms": 1799567289312, "commands": 1177, "full_syncs": 1, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12713984, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:09.313397645Z", "persistence": {"aof_enabled": false, "last_save_at": 1799567266, "last_bgsave_ok": true}, "replication": {"offset": 89, "replid": "2ec2132221e82d9eef213cfb7f09b037f62acbeb", "link_up": false, "primary": null, "priority": null, "replicas": [{"state": "online", "offset": 89, "address": "127.0.0.1:11020", "lag_seconds": 1}], "read_only": null, "past_offsets": [{"offset": 0, "uptime_seconds": 0}, {"offset": 61, "uptime_seconds": 5}, {"offset": 75, "uptime_seconds": 10}, {"offset": 89, "uptime_seconds": 21}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 1}, "bus_reachable": null, "requires_login": true, "uptime_seconds": 23, "cluster_enabled": false, "has_config_file": true, "connected_clients": 3, "has_replication_login": true, "replication_login_as_wanted": true}, "127.0.0.1:11020": {"keys": 1, "kind": "data", "role": "replica", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 67108864, "used_bytes": 1498432, "client_bytes": 33064, "uncounted_bytes": 0}, "run_id": "df1baea2214e358c18555cfa400349604a9e1942", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11020, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "aclfile": "", "databases": "16", "maxmemory": "67108864", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "2", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 15}, "clock_ms": 1799567289311, "commands": 1149, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12738560, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:09.314790223Z", "persistence": {"aof_enabled": false, "last_save_at": 1799567266, "last_bgsave_ok": true}, "replication": {"offset": 89, "replid": "2ec2132221e82d9eef213cfb7f09b037f62acbeb", "link_up": true, "primary": "127.0.0.1:11019", "priority": 100, "announced": true, "read_only": true, "last_io_seconds": 3, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": true, "uptime_seconds": 23, "cluster_enabled": false, "has_config_file": true, "connected_clients": 3, "has_replication_login": true, "replication_login_as_wanted": true}, "127.0.0.1:11021": {"keys": 0, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1336888, "client_bytes": 24320, "uncounted_bytes": 0}, "run_id": "cfc9f71ee55410cb84b360633ecdb68ecd2bf18e", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11021, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "aclfile": "", "databases": "16", "maxmemory": "0", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "2", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 8}, "clock_ms": 1799567289319, "commands": 107, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12607488, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:09.321622818Z", "persistence": {"aof_enabled": false, "last_save_at": 1799567266, "last_bgsave_ok": true}, "replication": {"offset": 0, "replid": "c1f160e115d4ee8d79700dc54065ef2da3755e25", "link_up": false, "primary": null, "priority": null, "read_only": null, "past_offsets": [{"offset": 0, "uptime_seconds": 23}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": true, "uptime_seconds": 23, "cluster_enabled": false, "has_config_file": true, "connected_clients": 2, "has_replication_login": true, "replication_login_as_wanted": true}}, "last_primary": {"keys": {"127.0.0.1:11019": 1, "127.0.0.1:11020": 1, "127.0.0.1:11021": 0}, "node": "127.0.0.1:11019", "epoch": 0, "offset": 89, "run_id": "5b4389236889267618de5726cc6a72838f9f2649", "lineage": ["2ec2132221e82d9eef213cfb7f09b037f62acbeb"], "seen_at": "2027-01-10T07:48:09.313397645Z"}}', '2027-01-10 07:48:09.33394+00', '2027-01-10 07:47:46.551079+00', '2027-01-10 07:48:09.232592+00', 'degraded', '2027-01-10 07:48:09.333941+00'),
	('01a2fe91-8277-7181-979a-4fb18b44eca0', 'ledger', '{"team": "web"}', 1, 1, true, 23, '{"marks": [{"node": "127.0.0.1:11028", "what": {"mark": "restored", "asked_at": "2027-01-10T07:48:02.919065381Z"}}], "nodes": {"127.0.0.1:11028": {"keys": 2, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1819416, "client_bytes": 44544, "uncounted_bytes": 0}, "run_id": "ac057afd320607d3d4dbeef11108df224de6d2de", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11028, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"dir": "/recorded/11028", "save": "3600 1 300 100 60 10000", "aclfile": "", "databases": "16", "appendonly": "no", "dbfilename": "dump.rdb", "repl-timeout": "60", "appenddirname": "appendonlydir", "appendfilename": "appendonly.aof", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "cluster-config-file": "nodes.conf", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 9}, "clock_ms": 1799567284347, "commands": 774, "full_syncs": 6, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12894208, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:04.349520596Z", "persistence": {"aof_enabled": false, "last_save_at": 1799567283, "last_bgsave_ok": true}, "replication": {"offset": 484, "replid": "609f51ad12334d3a6827a748d2db968493adb347", "link_up": false, "primary": null, "priority": null, "read_only": null, "past_offsets": [{"offset": 95, "uptime_seconds": 1}, {"offset": 484, "uptime_seconds": 6}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 6, "cluster_enabled": false, "has_config_file": true, "connected_clients": 2, "has_replication_login": false, "replication_login_as_wanted": null}}, "last_primary": {"keys": {"127.0.0.1:11028": 2}, "node": "127.0.0.1:11028", "epoch": 0, "offset": 484, "run_id": "ac057afd320607d3d4dbeef11108df224de6d2de", "lineage": ["609f51ad12334d3a6827a748d2db968493adb347"], "seen_at": "2027-01-10T07:48:04.349520596Z"}}', '2027-01-10 07:48:04.356673+00', '2027-01-10 07:47:58.718794+00', '2027-01-10 07:47:58.718794+00', 'steady', '2027-01-10 07:48:04.356675+00'),
	('01a2fe91-94f7-731b-8cd5-9a11915331df', 'mirror', '{}', 2, 1, true, 15, '{"marks": [{"node": "127.0.0.1:11029", "what": {"mark": "clients_out", "run_id": "63d441838da14e13bd192d848d06d5920ee5be07"}}, {"node": "127.0.0.1:11029", "what": {"mark": "copy", "source": {"topology": "ledger"}, "asked_at": "2027-01-10T07:48:03.665551886Z", "copies_functions": true}}, {"node": "127.0.0.1:11029", "what": {"mark": "keys_taken", "users": {"default": ["~*"]}, "replid": "50283e102b0ddb57c31687aea8e9f264ced180dc"}}], "nodes": {"127.0.0.1:11029": {"keys": 3, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1626968, "client_bytes": 102400, "uncounted_bytes": 0}, "run_id": "63d441838da14e13bd192d848d06d5920ee5be07", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11029, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"dir": "/recorded/11029", "save": "3600 1 300 100 60 10000", "aclfile": "", "databases": "16", "appendonly": "no", "dbfilename": "dump.rdb", "repl-timeout": "60", "appenddirname": "appendonlydir", "appendfilename": "appendonly.aof", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "cluster-config-file": "nodes.conf", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "5", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 7}, "clock_ms": 1799567284925, "commands": 485, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12681216, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:04.927463396Z", "persistence": {"aof_enabled": false, "last_save_at": 1799567283, "last_bgsave_ok": true}, "replication": {"offset": 0, "replid": "50283e102b0ddb57c31687aea8e9f264ced180dc", "link_up": false, "primary": null, "priority": null, "read_only": null, "past_offsets": [{"offset": 0, "uptime_seconds": 0}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 1, "cluster_enabled": false, "has_config_file": true, "connected_clients": 4, "has_replication_login": false, "replication_login_as_wanted": null}}, "last_primary": {"keys": {"127.0.0.1:11029": 3}, "node": "127.0.0.1:11029", "epoch": 0, "offset": 0, "run_id": "63d441838da14e13bd192d848d06d5920ee5be07", "lineage": ["50283e102b0ddb57c31687aea8e9f264ced180dc"], "seen_at": "2027-01-10T07:48:04.927463396Z"}}', '2027-01-10 07:48:04.942131+00', '2027-01-10 07:48:03.453668+00', '2027-01-10 07:48:03.672668+00', 'steady', '2027-01-10 07:48:04.942133+00'),
	('01a2fe91-a149-76c3-9473-48cbaf15939a', 'tenant', '{}', 2, 1, true, 30, '{"marks": [{"node": "127.0.0.1:11030", "what": {"mark": "user", "user": "app"}}, {"node": "127.0.0.1:11031", "what": {"mark": "user", "user": "app"}}], "nodes": {"127.0.0.1:11030": {"keys": 0, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 67108864, "used_bytes": 1600304, "client_bytes": 76088, "uncounted_bytes": 8}, "run_id": "ac58c18188a57dcc6c726c83591f8dfe27f82cbb", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11030, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"dir": "/recorded/11030", "save": "3600 1 300 100 60 10000", "aclfile": "", "databases": "16", "maxmemory": "67108864", "appendonly": "yes", "dbfilename": "dump.rdb", "repl-timeout": "60", "appenddirname": "appendonlydir", "appendfilename": "appendonly.aof", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "repl-backlog-size": "2097152", "replica-read-only": "yes", "cluster-config-file": "nodes.conf", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 14, "NOAUTH": 1}, "clock_ms": 1799567289857, "commands": 798, "full_syncs": 1, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 2097152, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 13037568, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:09.861498822Z", "persistence": {"aof_enabled": true, "last_save_at": 1799567286, "last_bgsave_ok": true}, "replication": {"offset": 0, "replid": "084424ca03bdc3783108861a54937203a93ff28c", "link_up": false, "primary": null, "priority": null, "replicas": [{"state": "online", "offset": 0, "address": "127.0.0.1:11031", "lag_seconds": 0}], "read_only": null, "past_offsets": [{"offset": 0, "uptime_seconds": 0}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 1}, "bus_reachable": null, "requires_login": true, "uptime_seconds": 3, "cluster_enabled": false, "has_config_file": true, "connected_clients": 3, "has_replication_login": true, "replication_login_as_wanted": true}, "127.0.0.1:11031": {"keys": 0, "kind": "data", "role": "replica", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 67108864, "used_bytes": 1531760, "client_bytes": 55560, "uncounted_bytes": 8}, "run_id": "faf28fb1516c2d8223daced8a416d1081f67edc2", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11031, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"dir": "/recorded/11031", "save": "3600 1 300 100 60 10000", "aclfile": "", "databases": "16", "maxmemory": "67108864", "appendonly": "yes", "dbfilename": "dump.rdb", "repl-timeout": "60", "appenddirname": "appendonlydir", "appendfilename": "appendonly.aof", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "repl-backlog-size": "2097152", "replica-read-only": "yes", "cluster-config-file": "nodes.conf", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 15}, "clock_ms": 1799567289852, "commands": 838, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 2097152, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12861440, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-10T07:48:09.853499632Z", "persistence": {"aof_enabled": true, "last_save_at": 1799567286, "last_bgsave_ok": true}, "replication": {"offset": 0, "replid": "084424ca03bdc3783108861a54937203a93ff28c", "link_up": true, "primary": "127.0.0.1:11030", "priority": 100, "announced": true, "read_only": true, "last_io_seconds": 3, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": true, "uptime_seconds": 3, "cluster_enabled": false, "has_config_file": true, "connected_clients": 3, "has_replication_login": true, "replication_login_as_wanted": true}}}', '2027-01-10 07:48:09.86541+00', '2027-01-10 07:48:06.61945+00', '2027-01-10 07:48:07.159853+00', 'steady', '2027-01-10 07:48:09.865411+00');


--
-- Data for Name: topology_nodes; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.topology_nodes VALUES
	('01a2fe90-deee-76b0-97b1-96a5a3f43dec', '01a2fe90-defb-7647-9a14-84ed2baac0bb', 'data'),
	('01a2fe90-deee-76b0-97b1-96a5a3f43dec', '01a2fe90-defd-73dd-a0f2-08afcb310476', 'data'),
	('01a2fe90-ee63-779c-990c-cdd0c65f94a8', '01a2fe90-ee71-74ea-b9c3-a1f3b072fdc5', 'data'),
	('01a2fe90-ee63-779c-990c-cdd0c65f94a8', '01a2fe90-ee72-7752-a156-e13e3698e867', 'data'),
	('01a2fe90-ee63-779c-990c-cdd0c65f94a8', '01a2fe90-ee73-717b-acf8-73ddad023dd5', 'data'),
	('01a2fe90-f039-753a-abf3-69a746cd8e6e', '01a2fe90-f04b-77f3-998b-56f7d5c7e3b8', 'data'),
	('01a2fe90-f039-753a-abf3-69a746cd8e6e', '01a2fe90-f04f-730b-9d47-22c04a552db3', 'data'),
	('01a2fe91-2c5d-7386-9f5b-152b00013349', '01a2fe91-2c81-762a-a04f-9c3e13532b20', 'data'),
	('01a2fe91-2c5d-7386-9f5b-152b00013349', '01a2fe91-2c82-7288-94e1-ed05372c0f33', 'data'),
	('01a2fe91-2c5d-7386-9f5b-152b00013349', '01a2fe91-2c87-73c4-9a81-5bb220a5e0e1', 'data'),
	('01a2fe91-2c5d-7386-9f5b-152b00013349', '01a2fe91-3887-7024-b035-fe4c8c54c776', 'data'),
	('01a2fe91-2c5d-7386-9f5b-152b00013349', '01a2fe91-3e2c-7772-86fd-91b880e648c2', 'data'),
	('01a2fe91-52de-74e4-81f0-957d908bd434', '01a2fe91-52fe-7753-ac02-2f7552570374', 'data'),
	('01a2fe91-52de-74e4-81f0-957d908bd434', '01a2fe91-5307-7162-812d-dcbf6793d902', 'data'),
	('01a2fe91-6404-72f6-a638-9964cd551ab6', '01a2fe91-6459-763c-b5b4-c966f4200b0d', 'data'),
	('01a2fe91-6404-72f6-a638-9964cd551ab6', '01a2fe91-645c-7466-a728-0e89a58cc75c', 'data'),
	('01a2fe91-6404-72f6-a638-9964cd551ab6', '01a2fe91-645d-7324-a56d-86252d39f127', 'sentinel'),
	('01a2fe91-6404-72f6-a638-9964cd551ab6', '01a2fe91-6463-7662-ac6a-093ccc36b490', 'sentinel'),
	('01a2fe91-6404-72f6-a638-9964cd551ab6', '01a2fe91-6465-7165-8244-653d042c3622', 'sentinel'),
	('01a2fe91-8277-7181-979a-4fb18b44eca0', '01a2fe91-828e-71af-b765-df1949b5c4b1', 'data'),
	('01a2fe91-94f7-731b-8cd5-9a11915331df', '01a2fe91-94ff-726a-a9c6-878791cf4ff7', 'data'),
	('01a2fe91-a149-76c3-9473-48cbaf15939a', '01a2fe91-a074-74e3-b11a-edd9eda569df', 'data'),
	('01a2fe91-a149-76c3-9473-48cbaf15939a', '01a2fe91-a087-776a-af7d-de49faa27a8e', 'data'),
	('01a2fe91-52de-74e4-81f0-957d908bd434', '01a2fe91-ab9a-7504-b525-ec143a613660', 'data');


--
-- Data for Name: topology_versions; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.topology_versions VALUES
	('01a2fe90-deee-76b0-97b1-96a5a3f43dec', 1, NULL, '{"tls": null, "mode": "replication", "nodes": [{"zone": "a", "address": "127.0.0.1:11006"}, {"zone": "b", "address": "127.0.0.1:11007"}], "users": null, "failover": {"mode": "shadow", "assist": null, "grace_seconds": 1, "silence_seconds": null, "cooldown_seconds": 600}, "replicas": 1, "settings": {}, "placement": {"spread": ["zone", "host"], "strict": false, "primaries": null}, "credentials": {"admin": null, "former": null, "sentinel": null, "replication": null}, "master_name": null}', '{"mode": "replication", "shard": {"id": "ff697a83-a00f-5e30-a2c8-75a7fcbc88e3", "index": 0, "members": ["127.0.0.1:11006", "127.0.0.1:11007"]}}', '01a2fe90-def9-76cc-94ba-84729a29d89e', 'admin', '2027-01-10 07:47:16.857988+00'),
	('01a2fe90-deee-76b0-97b1-96a5a3f43dec', 2, 1, '{"tls": null, "mode": "replication", "nodes": [{"zone": "a", "address": "127.0.0.1:11006"}, {"zone": "b", "address": "127.0.0.1:11007"}], "users": null, "failover": {"mode": "shadow", "assist": null, "grace_seconds": 1, "silence_seconds": null, "cooldown_seconds": 600}, "replicas": 1, "settings": {"maxmemory-policy": "nonsense"}, "placement": {"spread": ["zone", "host"], "strict": false, "primaries": null}, "credentials": {"admin": null, "former": null, "sentinel": null, "replication": null}, "master_name": null}', '{"mode": "replication", "shard": {"id": "ff697a83-a00f-5e30-a2c8-75a7fcbc88e3", "index": 0, "members": ["127.0.0.1:11006", "127.0.0.1:11007"]}}', '01a2fe90-e044-7494-91f4-23fc3b2bfba7', 'admin', '2027-01-10 07:47:17.188734+00'),
	('01a2fe90-deee-76b0-97b1-96a5a3f43dec', 3, 2, '{"tls": null, "mode": "replication", "nodes": [{"zone": "a", "address": "127.0.0.1:11006"}, {"zone": "b", "address": "127.0.0.1:11007"}], "users": null, "failover": {"mode": "shadow", "assist": null, "grace_seconds": 1, "silence_seconds": null, "cooldown_seconds": 600}, "replicas": 1, "settings": {}, "placement": {"spread": ["zone", "host"], "strict": false, "primaries": null}, "credentials": {"admin": null, "former": null, "sentinel": null, "replication": null}, "master_name": null}', '{"mode": "replication", "shard": {"id": "ff697a83-a00f-5e30-a2c8-75a7fcbc88e3", "index": 0, "members": ["127.0.0.1:11006", "127.0.0.1:11007"]}}', '01a2fe90-e044-7494-91f4-23fc3b2bfba7', 'reeve', '2027-01-10 07:47:17.340761+00'),
	('01a2fe90-ee63-779c-990c-cdd0c65f94a8', 1, NULL, '{"tls": null, "mode": "replication", "nodes": [{"zone": "a", "address": "127.0.0.1:11008"}, {"zone": "b", "address": "127.0.0.1:11009"}, {"zone": "c", "address": "127.0.0.1:11010"}], "users": null, "failover": {"mode": "auto", "assist": null, "grace_seconds": 1, "silence_seconds": null, "cooldown_seconds": 600}, "replicas": 2, "settings": {}, "placement": {"spread": ["zone", "host"], "strict": false, "primaries": null}, "credentials": {"admin": null, "former": null, "sentinel": null, "replication": null}, "master_name": null}', '{"mode": "replication", "shard": {"id": "95457cd4-6447-5a94-9aae-dd850a0f2551", "index": 0, "members": ["127.0.0.1:11008", "127.0.0.1:11009", "127.0.0.1:11010"]}}', '01a2fe90-ee6f-74ab-a3ce-292e34fd474f', 'admin', '2027-01-10 07:47:20.815622+00'),
	('01a2fe90-f039-753a-abf3-69a746cd8e6e', 1, NULL, '{"tls": null, "mode": "replication", "nodes": [{"zone": "a", "address": "127.0.0.1:11011"}, {"zone": "b", "address": "127.0.0.1:11012"}], "users": null, "failover": {"mode": "shadow", "assist": null, "grace_seconds": 1, "silence_seconds": null, "cooldown_seconds": 600}, "replicas": 1, "settings": {}, "placement": {"spread": ["zone", "host"], "strict": false, "primaries": null}, "credentials": {"admin": null, "former": null, "sentinel": null, "replication": null}, "master_name": null}', '{"mode": "replication", "shard": {"id": "40b4d05d-31f2-506c-a4ee-6e5cf10d8632", "index": 0, "members": ["127.0.0.1:11011", "127.0.0.1:11012"]}}', '01a2fe90-f043-7077-bb84-6456896edcb8', 'admin', '2027-01-10 07:47:21.284176+00'),
	('01a2fe91-2c5d-7386-9f5b-152b00013349', 1, NULL, '{"tls": null, "mode": "cluster", "nodes": [{"zone": "a", "address": "127.0.0.1:11014"}, {"zone": "b", "address": "127.0.0.1:11015"}, {"zone": "c", "address": "127.0.0.1:11016"}], "users": null, "shards": 3, "failover": {"mode": "shadow", "assist": null, "grace_seconds": 1, "silence_seconds": null, "cooldown_seconds": 600}, "settings": {}, "placement": {"spread": ["zone", "host"], "strict": false, "primaries": null}, "credentials": {"admin": null, "former": null, "sentinel": null, "replication": null}, "replicas_per_shard": 0}', '{"mode": "cluster", "shards": [[{"id": "78819cf9-4cd0-5f4e-a940-36ad1c1b7996", "index": 0, "members": ["127.0.0.1:11014"]}, "0-5460"], [{"id": "1b79e65b-aef2-5458-ba9f-41e788a24256", "index": 1, "members": ["127.0.0.1:11015"]}, "5461-10921"], [{"id": "7489ffb0-1b8d-5bbe-84bd-49db64670e03", "index": 2, "members": ["127.0.0.1:11016"]}, "10922-16383"]]}', '01a2fe91-2c7d-7392-97d9-169dd3f8b40f', 'admin', '2027-01-10 07:47:36.703138+00'),
	('01a2fe91-2c5d-7386-9f5b-152b00013349', 2, 1, '{"tls": null, "mode": "cluster", "nodes": [{"zone": "a", "address": "127.0.0.1:11014"}, {"zone": "b", "address": "127.0.0.1:11015"}, {"zone": "c", "address": "127.0.0.1:11016"}, {"zone": "a", "address": "127.0.0.1:11017"}], "users": null, "shards": 3, "failover": {"mode": "shadow", "assist": null, "grace_seconds": 1, "silence_seconds": null, "cooldown_seconds": 600}, "settings": {}, "overrides": {"shards": [{"shard": "78819cf9-4cd0-5f4e-a940-36ad1c1b7996", "replicas": 1}]}, "placement": {"spread": ["zone", "host"], "strict": false, "primaries": null}, "credentials": {"admin": null, "former": null, "sentinel": null, "replication": null}, "replicas_per_shard": 0}', '{"mode": "cluster", "shards": [[{"id": "78819cf9-4cd0-5f4e-a940-36ad1c1b7996", "index": 0, "members": ["127.0.0.1:11014", "127.0.0.1:11017"]}, "0-5460"], [{"id": "1b79e65b-aef2-5458-ba9f-41e788a24256", "index": 1, "members": ["127.0.0.1:11015"]}, "5461-10921"], [{"id": "7489ffb0-1b8d-5bbe-84bd-49db64670e03", "index": 2, "members": ["127.0.0.1:11016"]}, "10922-16383"]]}', '01a2fe91-3866-74b3-b06d-e509a4511806', 'admin', '2027-01-10 07:47:39.751005+00'),
	('01a2fe91-52de-74e4-81f0-957d908bd434', 3, 2, '{"tls": null, "mode": "replication", "nodes": [{"zone": "a", "address": "127.0.0.1:11019"}, {"zone": "b", "address": "127.0.0.1:11020"}], "users": null, "failover": {"mode": "auto", "assist": null, "grace_seconds": 1, "silence_seconds": null, "cooldown_seconds": 600}, "replicas": 1, "settings": {"maxmemory": "64mb"}, "overrides": {"drained": ["127.0.0.1:11020"]}, "placement": {"spread": ["zone", "host"], "strict": false, "primaries": null}, "credentials": {"admin": "sessions", "former": null, "sentinel": null, "replication": "sessions"}, "master_name": null}', '{"mode": "replication", "shard": {"id": "af445b95-24da-530d-a2f2-313744fc1796", "index": 0, "members": ["127.0.0.1:11019", "127.0.0.1:11020"]}}', '01a2fe91-5f46-773c-bb93-c7c0ef7e4110', 'admin', '2027-01-10 07:47:49.705262+00'),
	('01a2fe91-2c5d-7386-9f5b-152b00013349', 3, 2, '{"tls": null, "mode": "cluster", "nodes": [{"zone": "a", "address": "127.0.0.1:11014"}, {"zone": "b", "address": "127.0.0.1:11015"}, {"zone": "c", "address": "127.0.0.1:11016"}, {"zone": "a", "address": "127.0.0.1:11017"}, {"zone": "b", "address": "127.0.0.1:11018"}], "users": null, "shards": 4, "failover": {"mode": "shadow", "assist": null, "grace_seconds": 1, "silence_seconds": null, "cooldown_seconds": 600}, "settings": {}, "overrides": {"shards": [{"shard": "78819cf9-4cd0-5f4e-a940-36ad1c1b7996", "replicas": 1}]}, "placement": {"spread": ["zone", "host"], "strict": false, "primaries": null}, "credentials": {"admin": null, "former": null, "sentinel": null, "replication": null}, "replicas_per_shard": 0}', '{"mode": "cluster", "shards": [[{"id": "78819cf9-4cd0-5f4e-a940-36ad1c1b7996", "index": 0, "members": ["127.0.0.1:11014", "127.0.0.1:11017"]}, "0-4095"], [{"id": "1b79e65b-aef2-5458-ba9f-41e788a24256", "index": 1, "members": ["127.0.0.1:11015"]}, "5461-9556"], [{"id": "7489ffb0-1b8d-5bbe-84bd-49db64670e03", "index": 2, "members": ["127.0.0.1:11016"]}, "10922-15017"], [{"id": "605839e5-1327-5b88-a500-5f0def050559", "index": 3, "members": ["127.0.0.1:11018"]}, "4096-5460,9557-10921,15018-16383"]]}', '01a2fe91-3e0a-754c-971c-1a1101b26221', 'admin', '2027-01-10 07:47:41.201454+00'),
	('01a2fe91-52de-74e4-81f0-957d908bd434', 1, NULL, '{"tls": null, "mode": "replication", "nodes": [{"zone": "a", "address": "127.0.0.1:11019"}, {"zone": "b", "address": "127.0.0.1:11020"}], "users": null, "failover": {"mode": "auto", "assist": null, "grace_seconds": 1, "silence_seconds": null, "cooldown_seconds": 600}, "replicas": 1, "settings": {}, "placement": {"spread": ["zone", "host"], "strict": false, "primaries": null}, "credentials": {"admin": "sessions", "former": null, "sentinel": null, "replication": "sessions"}, "master_name": null}', '{"mode": "replication", "shard": {"id": "af445b95-24da-530d-a2f2-313744fc1796", "index": 0, "members": ["127.0.0.1:11019", "127.0.0.1:11020"]}}', '01a2fe91-52f6-7251-a7c1-40e179f83cb5', 'admin', '2027-01-10 07:47:46.551079+00'),
	('01a2fe91-52de-74e4-81f0-957d908bd434', 2, 1, '{"tls": null, "mode": "replication", "nodes": [{"zone": "a", "address": "127.0.0.1:11019"}, {"zone": "b", "address": "127.0.0.1:11020"}], "users": null, "failover": {"mode": "auto", "assist": null, "grace_seconds": 1, "silence_seconds": null, "cooldown_seconds": 600}, "replicas": 1, "settings": {"maxmemory": "64mb"}, "placement": {"spread": ["zone", "host"], "strict": false, "primaries": null}, "credentials": {"admin": "sessions", "former": null, "sentinel": null, "replication": "sessions"}, "master_name": null}', '{"mode": "replication", "shard": {"id": "af445b95-24da-530d-a2f2-313744fc1796", "index": 0, "members": ["127.0.0.1:11019", "127.0.0.1:11020"]}}', '01a2fe91-5769-76e9-bb0a-000a76cc9513', 'admin', '2027-01-10 07:47:47.693648+00'),
	('01a2fe91-2c5d-7386-9f5b-152b00013349', 4, 3, '{"tls": null, "mode": "cluster", "nodes": [{"zone": "b", "address": "127.0.0.1:11015"}, {"zone": "c", "address": "127.0.0.1:11016"}, {"zone": "a", "address": "127.0.0.1:11017"}, {"zone": "b", "address": "127.0.0.1:11018"}], "users": null, "shards": 4, "failover": {"mode": "shadow", "assist": null, "grace_seconds": 1, "silence_seconds": null, "cooldown_seconds": 600}, "settings": {}, "placement": {"spread": ["zone", "host"], "strict": false, "primaries": null}, "credentials": {"admin": null, "former": null, "sentinel": null, "replication": null}, "replicas_per_shard": 0}', '{"mode": "cluster", "shards": [[{"id": "78819cf9-4cd0-5f4e-a940-36ad1c1b7996", "index": 0, "members": ["127.0.0.1:11017"]}, "0-4095"], [{"id": "1b79e65b-aef2-5458-ba9f-41e788a24256", "index": 1, "members": ["127.0.0.1:11015"]}, "5461-9556"], [{"id": "7489ffb0-1b8d-5bbe-84bd-49db64670e03", "index": 2, "members": ["127.0.0.1:11016"]}, "10922-15017"], [{"id": "605839e5-1327-5b88-a500-5f0def050559", "index": 3, "members": ["127.0.0.1:11018"]}, "4096-5460,9557-10921,15018-16383"]]}', '01a2fe91-aa36-766c-98db-eb2ddb7303d1', 'admin', '2027-01-10 07:48:08.887098+00'),
	('01a2fe91-6404-72f6-a638-9964cd551ab6', 1, NULL, '{"tls": null, "mode": "sentinel", "nodes": [{"zone": "a", "address": "127.0.0.1:11022"}, {"zone": "b", "address": "127.0.0.1:11023"}], "users": null, "quorum": null, "failover": {"mode": "shadow", "assist": null, "grace_seconds": 1, "silence_seconds": null, "cooldown_seconds": 600}, "replicas": 1, "settings": {}, "placement": {"spread": ["zone", "host"], "strict": false, "primaries": null}, "sentinels": [{"zone": "a", "address": "127.0.0.1:11024"}, {"zone": "b", "address": "127.0.0.1:11025"}, {"zone": "c", "address": "127.0.0.1:11026"}], "credentials": {"admin": null, "former": null, "sentinel": null, "replication": null}, "master_name": "queue", "down_after_ms": 1000, "parallel_syncs": null, "failover_timeout_ms": null}', '{"mode": "sentinel", "shard": {"id": "226e15a7-cbe7-57bd-92e3-51835eece035", "index": 0, "members": ["127.0.0.1:11022", "127.0.0.1:11023"]}, "sentinels": ["127.0.0.1:11024", "127.0.0.1:11025", "127.0.0.1:11026"]}', '01a2fe91-6441-7484-a225-bb3cd46a1f20', 'admin', '2027-01-10 07:47:50.989422+00'),
	('01a2fe91-6404-72f6-a638-9964cd551ab6', 2, 1, '{"tls": null, "mode": "sentinel", "nodes": [{"zone": "a", "address": "127.0.0.1:11022"}, {"zone": "b", "address": "127.0.0.1:11023"}], "users": null, "quorum": null, "failover": {"mode": "shadow", "assist": null, "grace_seconds": 1, "silence_seconds": null, "cooldown_seconds": 600}, "replicas": 1, "settings": {"maxmemory-samples": "7"}, "placement": {"spread": ["zone", "host"], "strict": false, "primaries": null}, "sentinels": [{"zone": "a", "address": "127.0.0.1:11024"}, {"zone": "b", "address": "127.0.0.1:11025"}, {"zone": "c", "address": "127.0.0.1:11026"}], "credentials": {"admin": null, "former": null, "sentinel": null, "replication": null}, "master_name": "queue", "down_after_ms": 1000, "parallel_syncs": null, "failover_timeout_ms": null}', '{"mode": "sentinel", "shard": {"id": "226e15a7-cbe7-57bd-92e3-51835eece035", "index": 0, "members": ["127.0.0.1:11022", "127.0.0.1:11023"]}, "sentinels": ["127.0.0.1:11024", "127.0.0.1:11025", "127.0.0.1:11026"]}', '01a2fe91-7cc1-76dd-8cc7-c4c79a543182', 'admin', '2027-01-10 07:47:57.466994+00'),
	('01a2fe91-8277-7181-979a-4fb18b44eca0', 1, NULL, '{"tls": null, "mode": "replication", "nodes": [{"zone": "a", "address": "127.0.0.1:11028"}], "users": null, "backup": {"keep": "14d", "schedule": "0 2 * * *", "time_zone": "UTC", "continuous": true, "repository": "local"}, "failover": {"mode": "shadow", "assist": null, "grace_seconds": 1, "silence_seconds": null, "cooldown_seconds": 600}, "replicas": 0, "settings": {}, "placement": {"spread": ["zone", "host"], "strict": false, "primaries": null}, "credentials": {"admin": null, "former": null, "sentinel": null, "replication": null}, "master_name": null}', '{"mode": "replication", "shard": {"id": "02d3e84d-06f1-5c96-bcf4-20d0020cb516", "index": 0, "members": ["127.0.0.1:11028"]}}', '01a2fe91-827e-70c1-9cf8-01fd990930d7', 'admin', '2027-01-10 07:47:58.718794+00'),
	('01a2fe91-94f7-731b-8cd5-9a11915331df', 1, NULL, '{"tls": null, "mode": "replication", "nodes": [{"zone": "a", "address": "127.0.0.1:11029"}], "users": null, "failover": {"mode": "shadow", "assist": null, "grace_seconds": 1, "silence_seconds": null, "cooldown_seconds": 600}, "replicas": 0, "settings": {}, "placement": {"spread": ["zone", "host"], "strict": false, "primaries": null}, "credentials": {"admin": null, "former": null, "sentinel": null, "replication": null}, "master_name": null}', '{"mode": "replication", "shard": {"id": "c12aa84d-94af-55d1-8d2f-ab48a705ba19", "index": 0, "members": ["127.0.0.1:11029"]}}', '01a2fe91-94fd-70ea-8323-d5f0687490ea', 'admin', '2027-01-10 07:48:03.453668+00'),
	('01a2fe91-94f7-731b-8cd5-9a11915331df', 2, 1, '{"tls": null, "mode": "replication", "nodes": [{"zone": "a", "address": "127.0.0.1:11029"}], "users": null, "source": {"topology": "ledger"}, "failover": {"mode": "shadow", "assist": null, "grace_seconds": 1, "silence_seconds": null, "cooldown_seconds": 600}, "replicas": 0, "settings": {}, "placement": {"spread": ["zone", "host"], "strict": false, "primaries": null}, "credentials": {"admin": null, "former": null, "sentinel": null, "replication": null}, "master_name": null}', '{"mode": "replication", "shard": {"id": "c12aa84d-94af-55d1-8d2f-ab48a705ba19", "index": 0, "members": ["127.0.0.1:11029"]}}', '01a2fe91-95d8-71c2-ab48-2b041a017fbf', 'admin', '2027-01-10 07:48:03.672668+00'),
	('01a2fe91-a149-76c3-9473-48cbaf15939a', 2, 1, '{"tls": null, "mode": "replication", "pool": "shared", "size": "64mb", "nodes": [{"zone": "a", "address": "127.0.0.1:11030"}, {"zone": "b", "address": "127.0.0.1:11031"}], "users": [{"rules": "~* &* +@read +@connection +@transaction +@write +@pubsub +@scripting -@dangerous +info +role +time +cluster|slots +cluster|shards +cluster|nodes +cluster|info", "credential": "tenant-app-a2238a12"}], "failover": {"mode": "auto", "assist": null, "grace_seconds": 1, "silence_seconds": null, "cooldown_seconds": 600}, "replicas": 1, "settings": {"maxmemory": "64mb", "appendonly": "yes", "maxmemory-policy": "noeviction", "repl-backlog-size": "2mb"}, "placement": {"spread": ["zone", "host"], "strict": false, "primaries": null}, "credentials": {"admin": "tenant-default-ce808e49", "former": null, "sentinel": null, "replication": "tenant-default-ce808e49"}, "master_name": null}', '{"mode": "replication", "shard": {"id": "26e9169a-3379-54dd-953c-bd1f2c6ecee5", "index": 0, "members": ["127.0.0.1:11030", "127.0.0.1:11031"]}}', '01a2fe91-a377-76dc-8ed9-adc7417499ed', 'admin', '2027-01-10 07:48:07.159853+00'),
	('01a2fe91-a149-76c3-9473-48cbaf15939a', 1, NULL, '{"tls": null, "mode": "replication", "pool": "shared", "size": "64mb", "nodes": [{"zone": "a", "address": "127.0.0.1:11030"}, {"zone": "b", "address": "127.0.0.1:11031"}], "users": null, "failover": {"mode": "auto", "assist": null, "grace_seconds": 1, "silence_seconds": null, "cooldown_seconds": 600}, "replicas": 1, "settings": {"maxmemory": "64mb", "appendonly": "yes", "maxmemory-policy": "noeviction", "repl-backlog-size": "2mb"}, "placement": {"spread": ["zone", "host"], "strict": false, "primaries": null}, "credentials": {"admin": "tenant-default-ce808e49", "former": null, "sentinel": null, "replication": "tenant-default-ce808e49"}, "master_name": null}', '{"mode": "replication", "shard": {"id": "26e9169a-3379-54dd-953c-bd1f2c6ecee5", "index": 0, "members": ["127.0.0.1:11030", "127.0.0.1:11031"]}}', '01a2fe91-a15b-7713-a304-eaa370146cd9', 'admin', '2027-01-10 07:48:06.61945+00'),
	('01a2fe91-52de-74e4-81f0-957d908bd434', 4, 3, '{"tls": null, "mode": "replication", "nodes": [{"zone": "a", "address": "127.0.0.1:11019"}, {"zone": "b", "address": "127.0.0.1:11020"}, {"zone": "c", "address": "127.0.0.1:11021"}], "users": null, "failover": {"mode": "auto", "assist": null, "grace_seconds": 1, "silence_seconds": null, "cooldown_seconds": 600}, "replicas": 2, "settings": {"maxmemory": "64mb"}, "overrides": {"drained": ["127.0.0.1:11020"]}, "placement": {"spread": ["zone", "host"], "strict": false, "primaries": null}, "credentials": {"admin": "sessions", "former": null, "sentinel": null, "replication": "sessions"}, "master_name": null}', '{"mode": "replication", "shard": {"id": "af445b95-24da-530d-a2f2-313744fc1796", "index": 0, "members": ["127.0.0.1:11019", "127.0.0.1:11020", "127.0.0.1:11021"]}}', '01a2fe91-ab90-7168-80ad-2eecf136f68f', 'admin', '2027-01-10 07:48:09.232592+00'),
	('01a2fe91-2c5d-7386-9f5b-152b00013349', 5, 4, '{"tls": null, "mode": "cluster", "nodes": [{"zone": "b", "address": "127.0.0.1:11015"}, {"zone": "c", "address": "127.0.0.1:11016"}, {"zone": "a", "address": "127.0.0.1:11017"}, {"zone": "b", "address": "127.0.0.1:11018"}], "users": null, "shards": 4, "failover": {"mode": "shadow", "assist": null, "grace_seconds": 1, "silence_seconds": null, "cooldown_seconds": 600}, "settings": {}, "placement": {"spread": ["zone", "host"], "strict": false, "primaries": null}, "credentials": {"admin": null, "former": null, "sentinel": null, "replication": null}, "replicas_per_shard": 0}', '{"mode": "cluster", "shards": [[{"id": "78819cf9-4cd0-5f4e-a940-36ad1c1b7996", "index": 0, "members": ["127.0.0.1:11017"]}, "0-4095"], [{"id": "1b79e65b-aef2-5458-ba9f-41e788a24256", "index": 1, "members": ["127.0.0.1:11015"]}, "5461-9556,14300-14399"], [{"id": "7489ffb0-1b8d-5bbe-84bd-49db64670e03", "index": 2, "members": ["127.0.0.1:11016"]}, "10922-14299,14400-15017"], [{"id": "605839e5-1327-5b88-a500-5f0def050559", "index": 3, "members": ["127.0.0.1:11018"]}, "4096-5460,9557-10921,15018-16383"]]}', '01a2fe91-b38b-757a-af84-410557c0410e', 'admin', '2027-01-10 07:48:11.27638+00');


--
-- Data for Name: webhooks; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.webhooks VALUES
	('01a2fe90-a4af-75f1-bcd9-9e06161ea9a1', 'http://127.0.0.1:11002/reeve', '{topology.deleted}', NULL, NULL, '\x072667f67098c911b8973459', '\x946077364e694ab23c8668f279ab33240acbc4fab44c5fc54de69f4d079a626e84176b2ddf548c5fd351cbb4d19fd701a0fc0202f3aca6bcf02af8ca07d1d15e6bc2', NULL, NULL, NULL, true, NULL, NULL, '2027-01-10 07:47:16.719636+00', 'admin', '2027-01-10 07:47:01.938134+00', 'cloudevents', 'info', NULL, NULL),
	('01a2fe90-a4ba-7792-99ae-d8b66bc0e34e', 'http://127.0.0.1:11002/reeve', '{finding.*}', '{queue}', NULL, '\x7c1e453d90b6d4a9404b239a', '\x761f3eddae4e5f1df441419afd0b1646a496337ce3c7502b38ea68fd056cadc359ca96c47b1676a887b91ed1477b6beb516c34f01396f7e1dd9df66c437e7102fd5f', NULL, NULL, NULL, true, NULL, NULL, '2027-01-10 07:47:35.665639+00', 'admin', '2027-01-10 07:47:01.9473+00', 'cloudevents', 'info', NULL, NULL);


--
-- Name: deliveries_position_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.deliveries_position_seq', 4, true);


--
-- Name: event_ids; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.event_ids', 466, true);


--
-- Name: _sqlx_migrations _sqlx_migrations_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public._sqlx_migrations
    ADD CONSTRAINT _sqlx_migrations_pkey PRIMARY KEY (version);


--
-- Name: ambiguous_names ambiguous_names_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.ambiguous_names
    ADD CONSTRAINT ambiguous_names_pkey PRIMARY KEY (topology_id);


--
-- Name: audit audit_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.audit
    ADD CONSTRAINT audit_pkey PRIMARY KEY (id);


--
-- Name: automation automation_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.automation
    ADD CONSTRAINT automation_pkey PRIMARY KEY (single);


--
-- Name: backups backups_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.backups
    ADD CONSTRAINT backups_pkey PRIMARY KEY (id);


--
-- Name: comparisons comparisons_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.comparisons
    ADD CONSTRAINT comparisons_pkey PRIMARY KEY (id);


--
-- Name: copies copies_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.copies
    ADD CONSTRAINT copies_pkey PRIMARY KEY (topology_id);


--
-- Name: credentials credentials_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.credentials
    ADD CONSTRAINT credentials_pkey PRIMARY KEY (name);


--
-- Name: decisions decisions_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.decisions
    ADD CONSTRAINT decisions_pkey PRIMARY KEY (id);


--
-- Name: deleted_events deleted_events_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.deleted_events
    ADD CONSTRAINT deleted_events_pkey PRIMARY KEY (topology, of_incidents);


--
-- Name: deliveries deliveries_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.deliveries
    ADD CONSTRAINT deliveries_pkey PRIMARY KEY (id);


--
-- Name: drills drills_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.drills
    ADD CONSTRAINT drills_pkey PRIMARY KEY (plan_id);


--
-- Name: events events_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.events
    ADD CONSTRAINT events_pkey PRIMARY KEY (id);


--
-- Name: findings findings_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.findings
    ADD CONSTRAINT findings_pkey PRIMARY KEY (id);


--
-- Name: forks forks_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.forks
    ADD CONSTRAINT forks_pkey PRIMARY KEY (machine);


--
-- Name: former_topologies former_topologies_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.former_topologies
    ADD CONSTRAINT former_topologies_pkey PRIMARY KEY (node_id);


--
-- Name: generated_credentials generated_credentials_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.generated_credentials
    ADD CONSTRAINT generated_credentials_pkey PRIMARY KEY (name);


--
-- Name: history history_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.history
    ADD CONSTRAINT history_pkey PRIMARY KEY (topology_id, step_seconds, begins_at);


--
-- Name: idempotency_keys idempotency_keys_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.idempotency_keys
    ADD CONSTRAINT idempotency_keys_pkey PRIMARY KEY (token_id, key);


--
-- Name: installation installation_is_current_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.installation
    ADD CONSTRAINT installation_is_current_key UNIQUE (is_current);


--
-- Name: installation installation_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.installation
    ADD CONSTRAINT installation_pkey PRIMARY KEY (id);


--
-- Name: instances instances_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.instances
    ADD CONSTRAINT instances_pkey PRIMARY KEY (id);


--
-- Name: key_reports key_reports_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.key_reports
    ADD CONSTRAINT key_reports_pkey PRIMARY KEY (id);


--
-- Name: latest_observations latest_observations_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.latest_observations
    ADD CONSTRAINT latest_observations_pkey PRIMARY KEY (topology_id);


--
-- Name: latest_sightings latest_sightings_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.latest_sightings
    ADD CONSTRAINT latest_sightings_pkey PRIMARY KEY (node_id);


--
-- Name: leases leases_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.leases
    ADD CONSTRAINT leases_pkey PRIMARY KEY (topology_id);


--
-- Name: local_folders local_folders_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.local_folders
    ADD CONSTRAINT local_folders_pkey PRIMARY KEY (instance_id);


--
-- Name: marks marks_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.marks
    ADD CONSTRAINT marks_pkey PRIMARY KEY (topology_id, node, key);


--
-- Name: mutes mutes_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.mutes
    ADD CONSTRAINT mutes_pkey PRIMARY KEY (topology_id, rule, subject);


--
-- Name: nodes nodes_address_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.nodes
    ADD CONSTRAINT nodes_address_key UNIQUE (address);


--
-- Name: nodes nodes_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.nodes
    ADD CONSTRAINT nodes_pkey PRIMARY KEY (id);


--
-- Name: observations observations_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.observations
    ADD CONSTRAINT observations_pkey PRIMARY KEY (topology_id, at);


--
-- Name: outdated_haproxies outdated_haproxies_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.outdated_haproxies
    ADD CONSTRAINT outdated_haproxies_pkey PRIMARY KEY (topology_id);


--
-- Name: plan_shapes plan_shapes_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.plan_shapes
    ADD CONSTRAINT plan_shapes_pkey PRIMARY KEY (plan_id);


--
-- Name: plans plans_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.plans
    ADD CONSTRAINT plans_pkey PRIMARY KEY (id);


--
-- Name: pool_loans pool_loans_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.pool_loans
    ADD CONSTRAINT pool_loans_pkey PRIMARY KEY (node_id);


--
-- Name: pools pools_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.pools
    ADD CONSTRAINT pools_pkey PRIMARY KEY (name);


--
-- Name: repositories repositories_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.repositories
    ADD CONSTRAINT repositories_pkey PRIMARY KEY (name);


--
-- Name: revoked_settings_tokens revoked_settings_tokens_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.revoked_settings_tokens
    ADD CONSTRAINT revoked_settings_tokens_pkey PRIMARY KEY (digest);


--
-- Name: rewrite_clearances rewrite_clearances_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.rewrite_clearances
    ADD CONSTRAINT rewrite_clearances_pkey PRIMARY KEY (topology_id, node);


--
-- Name: rollouts rollouts_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.rollouts
    ADD CONSTRAINT rollouts_pkey PRIMARY KEY (id);


--
-- Name: rules rules_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.rules
    ADD CONSTRAINT rules_pkey PRIMARY KEY (rule);


--
-- Name: sealing_key sealing_key_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.sealing_key
    ADD CONSTRAINT sealing_key_pkey PRIMARY KEY (is_current);


--
-- Name: sessions sessions_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.sessions
    ADD CONSTRAINT sessions_pkey PRIMARY KEY (digest);


--
-- Name: steps steps_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.steps
    ADD CONSTRAINT steps_pkey PRIMARY KEY (plan_id, key);


--
-- Name: stream_tickets stream_tickets_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.stream_tickets
    ADD CONSTRAINT stream_tickets_pkey PRIMARY KEY (digest);


--
-- Name: testimonies testimonies_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.testimonies
    ADD CONSTRAINT testimonies_pkey PRIMARY KEY (topology_id, node, instance);


--
-- Name: timelines timelines_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.timelines
    ADD CONSTRAINT timelines_pkey PRIMARY KEY (id);


--
-- Name: tokens tokens_digest_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.tokens
    ADD CONSTRAINT tokens_digest_key UNIQUE (digest);


--
-- Name: tokens tokens_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.tokens
    ADD CONSTRAINT tokens_pkey PRIMARY KEY (id);


--
-- Name: topologies topologies_name_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.topologies
    ADD CONSTRAINT topologies_name_key UNIQUE (name);


--
-- Name: topologies topologies_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.topologies
    ADD CONSTRAINT topologies_pkey PRIMARY KEY (id);


--
-- Name: topology_nodes topology_nodes_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.topology_nodes
    ADD CONSTRAINT topology_nodes_pkey PRIMARY KEY (topology_id, node_id);


--
-- Name: topology_versions topology_versions_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.topology_versions
    ADD CONSTRAINT topology_versions_pkey PRIMARY KEY (topology_id, version);


--
-- Name: webhooks webhooks_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.webhooks
    ADD CONSTRAINT webhooks_pkey PRIMARY KEY (id);


--
-- Name: audit_by_plan; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX audit_by_plan ON public.audit USING btree (plan_id, at, id) WHERE (plan_id IS NOT NULL);


--
-- Name: audit_by_token; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX audit_by_token ON public.audit USING btree (token, at, id);


--
-- Name: audit_by_topology; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX audit_by_topology ON public.audit USING btree (topology_id, at, id);


--
-- Name: audit_page; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX audit_page ON public.audit USING btree (at, id);


--
-- Name: backups_by_topology; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX backups_by_topology ON public.backups USING btree (topology_id, id);


--
-- Name: backups_that_run; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX backups_that_run ON public.backups USING btree (topology_id) WHERE ((backup ->> 'state'::text) = 'running'::text);


--
-- Name: comparisons_by_topology; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX comparisons_by_topology ON public.comparisons USING btree (topology_id, id);


--
-- Name: decisions_by_time; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX decisions_by_time ON public.decisions USING btree (at);


--
-- Name: decisions_by_topology; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX decisions_by_topology ON public.decisions USING btree (topology_id, id);


--
-- Name: deliveries_by_age; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX deliveries_by_age ON public.deliveries USING btree (created_at);


--
-- Name: deliveries_due; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX deliveries_due ON public.deliveries USING btree (webhook_id, next_attempt_at, "position") WHERE (state = 'pending'::text);


--
-- Name: deliveries_page; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX deliveries_page ON public.deliveries USING btree (webhook_id, "position" DESC);


--
-- Name: deliveries_that_wait; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX deliveries_that_wait ON public.deliveries USING btree (event_id) WHERE (state = 'pending'::text);


--
-- Name: drills_by_time; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX drills_by_time ON public.drills USING btree (began_at);


--
-- Name: drills_by_topology; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX drills_by_topology ON public.drills USING btree (topology_id, plan_id);


--
-- Name: events_by_plan; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX events_by_plan ON public.events USING btree (plan_id, id);


--
-- Name: events_by_topology; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX events_by_topology ON public.events USING btree (topology, id);


--
-- Name: events_by_topology_and_type; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX events_by_topology_and_type ON public.events USING btree (topology, type, id);


--
-- Name: events_by_type; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX events_by_type ON public.events USING btree (type, id);


--
-- Name: events_of_failovers; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX events_of_failovers ON public.events USING btree (topology_id, id DESC) WHERE (type ~~ 'failover.%'::text);


--
-- Name: findings_by_end; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX findings_by_end ON public.findings USING btree (closed_at) WHERE (closed_at IS NOT NULL);


--
-- Name: findings_fleet_page; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX findings_fleet_page ON public.findings USING btree (((closed_at IS NOT NULL)), id DESC);


--
-- Name: findings_open_key; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX findings_open_key ON public.findings USING btree (topology_id, rule, subject) WHERE (closed_at IS NULL);


--
-- Name: findings_page; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX findings_page ON public.findings USING btree (topology_id, ((closed_at IS NOT NULL)), id DESC);


--
-- Name: history_by_age; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX history_by_age ON public.history USING btree (step_seconds, begins_at);


--
-- Name: idempotency_keys_by_age; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idempotency_keys_by_age ON public.idempotency_keys USING btree (created_at);


--
-- Name: key_reports_by_topology; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX key_reports_by_topology ON public.key_reports USING btree (topology_id, id);


--
-- Name: one_key_report_at_a_time; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX one_key_report_at_a_time ON public.key_reports USING btree (topology_id) WHERE ((report ->> 'state'::text) = 'running'::text);


--
-- Name: plans_active_key; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX plans_active_key ON public.plans USING btree (topology_id) WHERE ((state = ANY (ARRAY['queued'::text, 'running'::text, 'paused'::text])) AND (displaces IS NULL));


--
-- Name: plans_by_end; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX plans_by_end ON public.plans USING btree (finished_at);


--
-- Name: plans_by_kind; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX plans_by_kind ON public.plans USING btree (((intent ->> 'kind'::text)), id);


--
-- Name: plans_by_name; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX plans_by_name ON public.plans USING btree (topology, id);


--
-- Name: plans_by_state; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX plans_by_state ON public.plans USING btree (state, id);


--
-- Name: plans_by_topology; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX plans_by_topology ON public.plans USING btree (topology_id, id);


--
-- Name: plans_displacing_key; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX plans_displacing_key ON public.plans USING btree (topology_id) WHERE ((state = ANY (ARRAY['queued'::text, 'running'::text, 'paused'::text])) AND (displaces IS NOT NULL));


--
-- Name: plans_page; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX plans_page ON public.plans USING btree (id DESC);


--
-- Name: rollouts_at_work; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX rollouts_at_work ON public.rollouts USING btree (id) WHERE (finished_at IS NULL);


--
-- Name: rollouts_by_end; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX rollouts_by_end ON public.rollouts USING btree (finished_at);


--
-- Name: steps_page; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX steps_page ON public.steps USING btree (plan_id, "position");


--
-- Name: timelines_by_topology; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX timelines_by_topology ON public.timelines USING btree (topology_id);


--
-- Name: topology_nodes_data_key; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX topology_nodes_data_key ON public.topology_nodes USING btree (node_id) WHERE (kind = 'data'::text);


--
-- Name: ambiguous_names ambiguous_names_topology_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.ambiguous_names
    ADD CONSTRAINT ambiguous_names_topology_id_fkey FOREIGN KEY (topology_id) REFERENCES public.topologies(id) ON DELETE CASCADE;


--
-- Name: backups backups_repository_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.backups
    ADD CONSTRAINT backups_repository_fkey FOREIGN KEY (repository) REFERENCES public.repositories(name);


--
-- Name: comparisons comparisons_topology_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.comparisons
    ADD CONSTRAINT comparisons_topology_id_fkey FOREIGN KEY (topology_id) REFERENCES public.topologies(id) ON DELETE CASCADE;


--
-- Name: copies copies_topology_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.copies
    ADD CONSTRAINT copies_topology_id_fkey FOREIGN KEY (topology_id) REFERENCES public.topologies(id) ON DELETE CASCADE;


--
-- Name: drills drills_topology_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.drills
    ADD CONSTRAINT drills_topology_id_fkey FOREIGN KEY (topology_id) REFERENCES public.topologies(id) ON DELETE CASCADE;


--
-- Name: findings findings_topology_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.findings
    ADD CONSTRAINT findings_topology_id_fkey FOREIGN KEY (topology_id) REFERENCES public.topologies(id) ON DELETE CASCADE;


--
-- Name: generated_credentials generated_credentials_name_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.generated_credentials
    ADD CONSTRAINT generated_credentials_name_fkey FOREIGN KEY (name) REFERENCES public.credentials(name) ON DELETE CASCADE;


--
-- Name: history history_topology_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.history
    ADD CONSTRAINT history_topology_id_fkey FOREIGN KEY (topology_id) REFERENCES public.topologies(id) ON DELETE CASCADE;


--
-- Name: idempotency_keys idempotency_keys_token_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.idempotency_keys
    ADD CONSTRAINT idempotency_keys_token_id_fkey FOREIGN KEY (token_id) REFERENCES public.tokens(id) ON DELETE CASCADE;


--
-- Name: key_reports key_reports_topology_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.key_reports
    ADD CONSTRAINT key_reports_topology_id_fkey FOREIGN KEY (topology_id) REFERENCES public.topologies(id) ON DELETE CASCADE;


--
-- Name: latest_observations latest_observations_topology_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.latest_observations
    ADD CONSTRAINT latest_observations_topology_id_fkey FOREIGN KEY (topology_id) REFERENCES public.topologies(id) ON DELETE CASCADE;


--
-- Name: latest_sightings latest_sightings_node_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.latest_sightings
    ADD CONSTRAINT latest_sightings_node_id_fkey FOREIGN KEY (node_id) REFERENCES public.nodes(id) ON DELETE CASCADE;


--
-- Name: leases leases_topology_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.leases
    ADD CONSTRAINT leases_topology_id_fkey FOREIGN KEY (topology_id) REFERENCES public.topologies(id) ON DELETE CASCADE;


--
-- Name: local_folders local_folders_instance_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.local_folders
    ADD CONSTRAINT local_folders_instance_id_fkey FOREIGN KEY (instance_id) REFERENCES public.instances(id) ON DELETE CASCADE;


--
-- Name: mutes mutes_topology_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.mutes
    ADD CONSTRAINT mutes_topology_id_fkey FOREIGN KEY (topology_id) REFERENCES public.topologies(id) ON DELETE CASCADE;


--
-- Name: observations observations_topology_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.observations
    ADD CONSTRAINT observations_topology_id_fkey FOREIGN KEY (topology_id) REFERENCES public.topologies(id) ON DELETE CASCADE;


--
-- Name: outdated_haproxies outdated_haproxies_topology_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.outdated_haproxies
    ADD CONSTRAINT outdated_haproxies_topology_id_fkey FOREIGN KEY (topology_id) REFERENCES public.topologies(id) ON DELETE CASCADE;


--
-- Name: plan_shapes plan_shapes_plan_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.plan_shapes
    ADD CONSTRAINT plan_shapes_plan_id_fkey FOREIGN KEY (plan_id) REFERENCES public.plans(id) ON DELETE CASCADE;


--
-- Name: pool_loans pool_loans_node_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.pool_loans
    ADD CONSTRAINT pool_loans_node_id_fkey FOREIGN KEY (node_id) REFERENCES public.nodes(id) ON DELETE CASCADE;


--
-- Name: pool_loans pool_loans_pool_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.pool_loans
    ADD CONSTRAINT pool_loans_pool_fkey FOREIGN KEY (pool) REFERENCES public.pools(name);


--
-- Name: rewrite_clearances rewrite_clearances_topology_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.rewrite_clearances
    ADD CONSTRAINT rewrite_clearances_topology_id_fkey FOREIGN KEY (topology_id) REFERENCES public.topologies(id) ON DELETE CASCADE;


--
-- Name: sessions sessions_token_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.sessions
    ADD CONSTRAINT sessions_token_id_fkey FOREIGN KEY (token_id) REFERENCES public.tokens(id) ON DELETE CASCADE;


--
-- Name: steps steps_plan_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.steps
    ADD CONSTRAINT steps_plan_id_fkey FOREIGN KEY (plan_id) REFERENCES public.plans(id) ON DELETE CASCADE;


--
-- Name: stream_tickets stream_tickets_token_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.stream_tickets
    ADD CONSTRAINT stream_tickets_token_id_fkey FOREIGN KEY (token_id) REFERENCES public.tokens(id) ON DELETE CASCADE;


--
-- Name: testimonies testimonies_topology_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.testimonies
    ADD CONSTRAINT testimonies_topology_id_fkey FOREIGN KEY (topology_id) REFERENCES public.topologies(id) ON DELETE CASCADE;


--
-- Name: timelines timelines_repository_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.timelines
    ADD CONSTRAINT timelines_repository_fkey FOREIGN KEY (repository) REFERENCES public.repositories(name);


--
-- Name: topology_nodes topology_nodes_node_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.topology_nodes
    ADD CONSTRAINT topology_nodes_node_id_fkey FOREIGN KEY (node_id) REFERENCES public.nodes(id);


--
-- Name: topology_nodes topology_nodes_topology_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.topology_nodes
    ADD CONSTRAINT topology_nodes_topology_id_fkey FOREIGN KEY (topology_id) REFERENCES public.topologies(id) ON DELETE CASCADE;


--
-- Name: topology_versions topology_versions_topology_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.topology_versions
    ADD CONSTRAINT topology_versions_topology_id_fkey FOREIGN KEY (topology_id) REFERENCES public.topologies(id) ON DELETE CASCADE;


--
-- PostgreSQL database dump complete
--


