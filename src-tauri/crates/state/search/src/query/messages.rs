//! Error messages for invalid queries.

kinfolio_messages::messages! {
    TOO_LONG = "query.too_long", "the query is {length} characters long; at most {max} are allowed";
    TOO_DEEP = "query.too_deep", "the query is nested more than {max} deep";
    TOO_MANY = "query.too_many_terms", "the query has more than {max} words and fields";
    CLOSES_NOTHING = "query.closes_nothing", "this `)` closes nothing; remove it or put a `(` before";
    NOT_CLOSED = "query.not_closed", "this `(` is not closed; add a `)`";
    NOTHING_BETWEEN = "query.nothing_between", "there is nothing between `(` and `)`";
    OR_RIGHT = "query.nothing_after_or", "`OR` needs something on its right";
    OR_LEFT = "query.nothing_before_or", "`OR` needs something on its left";
    LONE_MINUS = "query.lone_minus", "`-` must stand right before what it leaves out";
    QUOTE_NOT_CLOSED = "query.quote_not_closed", "this quotation mark is not closed; add a `\"`";
    QUOTE_PARENTHESES = "query.quote_parentheses", "put a value with parentheses in quotes, as in {field}:\"a (b)\"";
    QUOTE_WHOLE = "query.quote_whole", "put the whole value in quotes, as in {field}:\"a b\"";
    NO_LETTER = "query.no_letter", "`{given}` holds no letter or digit to search for";
    FIELD_NAMELESS = "query.field_nameless", "the name of a field is missing before this `:`";
    FIELD_UNKNOWN = "query.field_unknown", "there is no field `{given}`; the fields are {fields} (put words with a colon in quotes)";
    VALUE_MISSING = "query.value_missing", "a value is missing after `{field}:`";
    MATCH = "query.bad_match", "`match:` takes `forms` or `words`";
    TAG_EMPTY_PART = "query.tag_empty_part", "the tag has an empty part beside a `/`";
    OWN_NAMELESS = "query.own_field_nameless", "the field's name is missing between `field.` and `:`";
    OWN_NOT_COMPARED = "query.own_field_not_comparable", "`{given}` compares with no number or day; write >12, 3..5, <2019-07 or 2018..2019";
    HAS = "query.bad_has", "after `has:` stands gps, caption, conflict, tags, albums or people";
    IS = "query.bad_is", "after `is:` stands favorite, trashed, pending, video or duplicate";
    LIKE = "query.bad_like", "`like:` needs the id of a photo";
    OUT_OF_RANGE = "query.out_of_range", "`{given}` is not between 0 and {max}";
    NO_NUMBER = "query.no_number", "`{given}` is not a whole number; write 400, >400, <=400 or 100..400";
    NO_AMOUNT = "query.no_amount", "`{given}` is not an amount; write 12{unit}, >12{unit} or 5..12{unit}";
    NO_DAY = "query.no_day", "`{given}` is not a day of the year; write 12-24, 06..08 or easter";
    BACKWARDS = "query.range_backwards", "the range {given} runs backwards";
    NEAR = "query.bad_near", "write it as near:48.85,2.35,10km (latitude, longitude, distance)";
    IN = "query.bad_in", "write it as in:48,2,49,3 (south, west, north, east)";
    SOUTH_NORTH = "query.south_above_north", "the south is north of the north; write south,west,north,east";
    NO_LATITUDE = "query.no_latitude", "`{given}` is not a latitude from -90 to 90";
    NO_LONGITUDE = "query.no_longitude", "`{given}` is not a longitude from -180 to 180";
    NO_UNIT = "query.no_unit", "`{given}` is not a unit; write km, m or mi";
    NO_DISTANCE = "query.no_distance", "`{given}` is not a distance; write 10km or 500m";
    NO_DATE = "query.no_date", "`{given}` is not a date; write 2019, 2019-07, 2019-07-14 or 2019-07..2019-08";
}
