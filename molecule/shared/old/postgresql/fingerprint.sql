-- Without the API keys, whose use LangFlow may record after it has answered.
SELECT md5(string_agg(content, '' ORDER BY content)) FROM (
    SELECT t::text FROM alembic_version t
    UNION ALL SELECT t::text FROM "user" t
    UNION ALL SELECT t::text FROM flow t WHERE user_id IS NOT NULL
    UNION ALL SELECT t::text FROM variable t
    UNION ALL SELECT t::text FROM file t
    UNION ALL SELECT t::text FROM message t
) AS stored (content);
